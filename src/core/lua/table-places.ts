/** The arithmetic by which table.ts places keys as Lua 5.1 does: their hashes, and the size of the array part. */

import type { ByteString } from '../base/index.js';

/** The largest array part, as a power of 2. */
const arrayBitsMax = 26;

/** A copy of this counts the keys that may lie in the array part, by the power of 2 that reaches them. */
export const noCounts: readonly number[] = Array.from({ length: arrayBitsMax + 1 }, () => 0);

export function ceilLog2(count: number): number {
  return 32 - Math.clz32(count - 1);
}

export function countIndex(counts: number[], key: unknown): void {
  if (typeof key !== 'number' || !Number.isInteger(key) || key < 1 || key > 1 << arrayBitsMax)
    return;
  const bits = ceilLog2(key);
  counts[bits] = (counts[bits] as number) + 1;
}

/** Counts the keys of an array part as `countIndex` does, and returns their number. */
export function countItems(counts: number[], array: readonly unknown[]): number {
  let total = 0;
  for (let bits = 0, at = 0; at < array.length; bits += 1) {
    const before = total;
    const end = Math.min(array.length, 1 << bits);
    for (; at < end; at += 1) if (array[at] !== undefined) total += 1;
    counts[bits] = (counts[bits] as number) + total - before;
  }
  return total;
}

/** Returns the border that a binary search finds in an array part whose last slot is empty. */
export function borderIn(array: readonly unknown[]): number {
  let present = 0;
  for (let absent = array.length; absent - present > 1; ) {
    const middle = (present + absent) >>> 1;
    if (array[middle - 1] === undefined) absent = middle;
    else present = middle;
  }
  return present;
}

/** Returns the largest size of which more than half is used, and how many keys that are. */
export function arraySizeFor(counts: readonly number[]): { size: number; used: number } {
  let below = 0;
  let best = { size: 0, used: 0 };
  for (let bits = 0; bits <= arrayBitsMax; bits += 1) {
    const count = counts[bits] as number;
    below += count;
    if (count > 0 && 2 * below > 1 << bits) best = { size: 1 << bits, used: below };
  }
  return best;
}

const double = new Float64Array(1);
const halves = new Uint32Array(double.buffer);

export function hashOf(key: unknown): number {
  if (typeof key === 'string') return hashOfString(key);
  if (typeof key === 'boolean') return Number(key);
  if (typeof key !== 'number') return (key as { readonly id: number }).id;
  // The bits of a NaN differ between hosts.
  if (key === 0 || Number.isNaN(key)) return 0;
  double[0] = key;
  return ((halves[0] as number) + (halves[1] as number)) >>> 0;
}

/** Lua's hash, which looks at 32 chars at most. */
function hashOfString(key: ByteString): number {
  let hash = key.length;
  const step = (hash >> 5) + 1;
  for (let at = key.length; at >= step; at -= step) {
    hash ^= (hash << 5) + (hash >>> 2) + key.charCodeAt(at - 1);
  }
  return hash >>> 0;
}
