/** The 64-bit integers that Redis commands take. */

import type { ByteString } from '../../base/index.ts';

const int64Max = 2n ** 63n - 1n;
export const int64Min = -(2n ** 63n);
const uint64Max = 2n ** 64n - 1n;
const charsMax = 20;
/** An integer of at most this many characters is exact as a double. */
const safeCharsMax = 15;
const integerPattern = /^(0|-?[1-9][0-9]{0,18})$/;

/**
 * Parses a signed 64-bit integer in the strict form that Redis demands. Null when the text is not
 * such an integer.
 */
export function parseInt64(bytes: ByteString): bigint | null {
  // Check the length first, because V8 might flatten (copy) a long string to match it against a regex.
  if (bytes.length > charsMax || !integerPattern.test(bytes)) return null;
  // V8 makes a bigint much faster from a number than from a string.
  if (bytes.length <= safeCharsMax) return BigInt(Number(bytes));
  const value = BigInt(bytes);
  return isInt64(value) ? value : null;
}

/** Parses an unsigned 64-bit integer as C's `strtoull` does: it may have a sign, and a negative number wraps around. */
export function parseUint64(text: ByteString): bigint | null {
  if (!/^[+-]?[0-9]+$/.test(text)) return null;
  const digits = text.replace(/^[+-]?0*/, '');
  const magnitude = digits.length > charsMax ? null : BigInt(digits);
  if (magnitude === null || magnitude > uint64Max) return null;
  return text.startsWith('-') ? BigInt.asUintN(64, -magnitude) : magnitude;
}

export function isInt64(value: bigint): boolean {
  return value >= int64Min && value <= int64Max;
}
