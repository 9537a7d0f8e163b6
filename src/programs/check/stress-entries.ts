/** Generates the key-value pairs that `stress` writes. They are deterministic, so verifying can regenerate them. */

import type { ByteString } from '../../core/base/index.ts';

/** The size of each value: the most that RAFT LOG shows untruncated, so that log comparisons cover whole values. */
const valueBytes = 64;

/** A key-value pair that `stress` writes. The key is unique, and the value is derived from it. */
export interface StressEntry {
  readonly key: ByteString;
  readonly value: ByteString;
}

/** Generates the entries `from` to `to` - 1, the same ones each time. */
export function stressEntries(from: number, to: number): StressEntry[] {
  return Array.from({ length: to - from }, (_, at) => {
    const key = `entry:${from + at}`;
    return { key, value: `value of ${key} `.padEnd(valueBytes, '.') };
  });
}
