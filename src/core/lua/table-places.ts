/** Hashes the keys of Lua tables and sizes their array parts (the storage for keys 1..n), exactly as Lua 5.1 does. */

import type { ByteString } from '../base/index.ts';

/** A Lua table stores integer keys in a plain array only up to 2 to the power of this. */
const arrayBitsMax = 26;

/** An empty histogram of a Lua table's integer keys, for resizing it. Bucket i counts the keys in (2^(i-1), 2^i]. */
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

/** Adds the indexes of a Lua array's non-nil items to the histogram `counts`. Returns the number of such items. */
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

/** Computes Lua's `#` for an array that ends in nil: the index of a non-nil item followed by nil, or 0. */
export function borderIn(array: readonly unknown[]): number {
  let present = 0;
  for (let absent = array.length; absent - present > 1;) {
    const middle = (present + absent) >>> 1;
    if (array[middle - 1] === undefined) absent = middle;
    else present = middle;
  }
  return present;
}

/**
 * Chooses the size of a Lua table's array part from `counts`, a histogram of its integer keys. `size` is the largest
 * power of 2 at which the array would be more than half full, and `used` is the number of keys that it would hold.
 * `keyCount` is the number of all keys, which bounds the search.
 */
export function arraySizeFor(
  counts: readonly number[],
  keyCount: number,
): { size: number; used: number } {
  let below = 0;
  let best = { size: 0, used: 0 };
  for (let bits = 0; bits <= arrayBitsMax && 2 * keyCount > 1 << bits; bits += 1) {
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
  // Use a fixed hash for NaN, whose bits vary between platforms, and for 0 and -0, which are equal.
  if (key === 0 || Number.isNaN(key)) return 0;
  double[0] = key;
  return ((halves[0] as number) + (halves[1] as number)) >>> 0;
}

/** The string hash of Lua 5.1, which samples at most 32 characters. */
function hashOfString(key: ByteString): number {
  let hash = key.length;
  const step = (hash >> 5) + 1;
  for (let at = key.length; at >= step; at -= step) {
    hash ^= (hash << 5) + (hash >>> 2) + key.charCodeAt(at - 1);
  }
  return hash >>> 0;
}
