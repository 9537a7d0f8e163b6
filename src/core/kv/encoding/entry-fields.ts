/** The numbers and bytes of log entries and snapshots. For decoding bytes see entry-reader.ts. */

import { assert, type ByteString, decodeNumber, encodeNumber } from '../../base/index.js';

/**
 * Decodes a number from its first byte on. `rest.takeByte` returns the next byte. NaN stands for the end.
 * @throws {LetoError} LETO_ASSERTION when the number has no end or is too large
 */
export function readNumber(first: number, rest: { takeByte(): number }): number {
  const value = decodeNumber(first, () => rest.takeByte());
  assert(isEncodable(value), 'a command holds a number that is incomplete or too large');
  return value;
}

/** Encodes the length and then the bytes. */
export function encodeBytes(bytes: ByteString): ByteString {
  return encodeNumber(bytes.length) + bytes;
}

/** Returns whether `encodeNumber` and a reader preserve the number. */
export function isEncodable(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}
