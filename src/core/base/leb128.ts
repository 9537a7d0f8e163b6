/** LEB128, the variable-length encoding of the numbers in entries, snapshots, log records and messages. */

import type { ByteString } from './bytes.ts';

/** Encodes an integer from 0 to 2^53 - 1 as LEB128: seven bits a byte, the lowest first; the top bit means "more". */
export function encodeNumber(value: number): ByteString {
  if (value < 0x80) return String.fromCharCode(value);
  let bytes = '';
  let rest = value;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80))
    bytes += String.fromCharCode((rest & 0x7f) | 0x80);
  return bytes + String.fromCharCode(rest);
}

/** The longest encoding: a 53-bit integer takes 8 bytes. */
export const numberBytesMax = 8;

/**
 * Decodes a number, given its first byte and a function that returns each further one, or NaN at the end of the data.
 * Returns NaN for a number that is incomplete or above 2^53 - 1.
 */
export function decodeNumber(first: number, nextByte: () => number): number {
  let value = 0;
  let factor = 1;
  let byte = first;
  for (let count = 1; byte >= 0x80 && byte <= 0xff && count < numberBytesMax; count += 1) {
    value += (byte & 0x7f) * factor;
    factor *= 0x80;
    byte = nextByte();
  }
  value += byte * factor;
  return byte < 0x80 && Number.isSafeInteger(value) ? value : Number.NaN;
}
