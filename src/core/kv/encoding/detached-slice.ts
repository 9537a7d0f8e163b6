/** Slices of strings that do not keep the whole string alive. */

import type { ByteString } from '../../base/index.js';

/** V8 copies a slice with fewer chars. A longer one is a view, which keeps the whole string alive. */
const viewCharsMin = 13;
/** A view may keep this share of its own length in vain: then it is cheaper than a copy. */
const wasteShareMax = 1 / 8;

/**
 * Returns a slice of `whole`: a view when it is nearly all of it, and otherwise a copy. A copy is
 * flat, so V8 also compares it faster, which matters for keys.
 */
export function detachedSlice(whole: ByteString, from: number, to: number): ByteString {
  const length = to - from;
  const isWasteful = whole.length - length > length * wasteShareMax;
  return isWasteful ? copiedSlice(whole, from, to) : whole.slice(from, to);
}

/** Returns a copy of a slice, for a string that may itself be a view of a much longer one. */
export function copiedSlice(whole: ByteString, from: number, to: number): ByteString {
  if (to - from < viewCharsMin) return whole.slice(from, to);
  // `join` writes its result to a new string, which no other operation does without a buffer.
  return [whole[from], whole.slice(from + 1, to)].join('');
}
