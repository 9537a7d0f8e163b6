/** Compares the keys and values of a node with what was inserted. */

import { type ByteString, printable } from '../../core/base/index.js';
import type { StressEntry } from './stress-entries.js';

const shownCharsMax = 120;

/** Returns a message for each missing or wrong value. `values` is in the order of `entries`. */
export function compareValues(
  node: string,
  values: readonly (ByteString | null)[],
  entries: readonly StressEntry[],
): string[] {
  return entries.flatMap(({ key, value: expected }, at) => {
    const value = values[at] ?? null;
    if (value === expected) return [];
    if (value === null) return [`${node}: key ${key} is missing`];
    const [shown, wanted] = [value, expected].map((bytes) => printable(bytes, shownCharsMax));
    return [`${node}: key ${key} holds "${shown}", not "${wanted}"`];
  });
}

/** Compares a node's key count with the expected count, to detect keys that were never inserted. */
export function compareSizes(node: string, size: number, expected: number): string[] {
  return size === expected ? [] : [`${node}: ${size} keys, not ${expected}`];
}
