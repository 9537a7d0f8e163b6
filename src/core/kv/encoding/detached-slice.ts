/** Slices of strings that do not keep the whole string alive. */

import type { ByteString } from '../../base/index.ts';

/** V8 copies slices shorter than this. A longer slice is a view, which keeps the whole string alive. */
const viewCharsMin = 13;
/** How much unused text a substring may keep alive, as a fraction of its own length, before it is copied. */
const wasteShareMax = 1 / 8;

/**
 * Returns a substring that keeps little extra memory alive. V8's `slice` retains all of `whole`, so the substring is
 * copied unless it covers nearly all of it. V8 also compares a copy faster, which matters for keys.
 */
export function detachedSlice(whole: ByteString, from: number, to: number): ByteString {
  const length = to - from;
  const isWasteful = whole.length - length > length * wasteShareMax;
  return isWasteful ? copiedSlice(whole, from, to) : whole.slice(from, to);
}

/** Copies a substring. Unlike `slice`, this never keeps alive a long string that `whole` is itself a slice of. */
export function copiedSlice(whole: ByteString, from: number, to: number): ByteString {
  if (to - from < viewCharsMin) return whole.slice(from, to);
  // `join` is the only way to force V8 to copy a string without going through a buffer.
  return [whole[from], whole.slice(from + 1, to)].join('');
}
