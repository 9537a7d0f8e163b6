/** The numbers and bytes of log entries and snapshots. For decoding bytes see entry-reader.ts. */

import { assert, type ByteString, encodeNumber } from '../../base/index.js';

/**
 * Decodes a number from its first byte on. `rest.takeByte` returns the next byte. NaN stands for the end.
 * @throws {LetoError} LETO_ASSERTION when the number has no end or is too large
 */
export function decodeNumber(first: number, rest: { takeByte(): number }): number {
  let value = 0;
  let factor = 1;
  let byte = first;
  for (; byte >= 0x80 && byte <= 0xff; byte = rest.takeByte()) {
    value += (byte & 0x7f) * factor;
    factor *= 0x80;
  }
  assert(byte < 0x80, 'a command ends inside a number', factor);
  value += byte * factor;
  assert(isEncodable(value), 'a command holds a number that is too large', value);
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
