/** Writes the numbers of entries, snapshots, records and messages. Each of these has its own reader. */

import type { ByteString } from './bytes.js';

/** Encodes an integer from 0 to 2^53 - 1 as LEB128: seven bits a byte, the lowest first; the top bit means "more". */
export function encodeNumber(value: number): ByteString {
  if (value < 0x80) return String.fromCharCode(value);
  let bytes = '';
  let rest = value;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80))
    bytes += String.fromCharCode((rest & 0x7f) | 0x80);
  return bytes + String.fromCharCode(rest);
}
