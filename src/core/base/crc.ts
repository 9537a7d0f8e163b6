/**
 * CRC-32C, the checksum of records on disk, frames on the wire and snapshot chunks. `zlib.crc32c` cannot replace it: Raft
 * also checks chunks in browsers, and the first releases of Node 26 lack that function.
 */

import { copyInto, newByteArray } from './byte-array.ts';
import type { ByteString } from './bytes.ts';

/** The eight lookup tables of the slicing-by-8 algorithm (eight bytes per step), concatenated. */
const tables = makeTables();
/** Shorter inputs are processed byte by byte, because creating a DataView would cost more than it saves. */
const slicedBytesMin = 128;

function makeTables(): Int32Array {
  const polynomial = 0x82f63b78;
  const all = new Int32Array(8 * 256);
  for (let at = 0; at < 256; at += 1) {
    let crc = at;
    for (let bit = 0; bit < 8; bit += 1) crc = crc & 1 ? (crc >>> 1) ^ polynomial : crc >>> 1;
    all[at] = crc;
  }
  for (let at = 256; at < all.length; at += 1) {
    const crc = all[at - 256] as number;
    all[at] = (crc >>> 8) ^ (all[crc & 0xff] as number);
  }
  return all;
}

/**
 * Returns the CRC-32C (Castagnoli) of bytes[from, to) as an unsigned 32-bit number.
 * To checksum data in parts, pass the result for the preceding parts as `previous`.
 */
export function crc32c(bytes: Uint8Array, from = 0, to = bytes.length, previous = 0): number {
  let crc = ~previous;
  let at = from;
  if (to - from >= slicedBytesMin) {
    const words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const last = Math.min(to, bytes.length) - 8;
    for (; at <= last; at += 8)
      crc = addWords(crc ^ words.getInt32(at, true), words.getInt32(at + 4, true));
  }
  for (; at < to; at += 1)
    crc = (crc >>> 8) ^ (tables[(crc ^ (bytes[at] as number)) & 0xff] as number);
  return ~crc >>> 0;
}

/** Scratch buffer for checksumming strings: reading words from a buffer is 3x as fast as reading characters. */
const piece = newByteArray(16 * 1024);

/** Like `crc32c`, for a byte string. */
export function crc32cOfString(text: ByteString, previous = 0): number {
  let crc = previous;
  for (let at = 0; at < text.length; at += piece.length) {
    const part = text.slice(at, at + piece.length);
    copyInto(piece, 0, part);
    crc = crc32c(piece, 0, part.length, crc);
  }
  return crc;
}

/**
 * Computes a CRC over eight more bytes, given as two 32-bit words. The CRC so far must be XORed into `first`. `second`
 * does not depend on it, so the CPU can start those table lookups early.
 */
function addWords(first: number, second: number): number {
  return (
    (tables[0x300 + (second & 0xff)] as number) ^
    (tables[0x200 + ((second >>> 8) & 0xff)] as number) ^
    (tables[0x100 + ((second >>> 16) & 0xff)] as number) ^
    (tables[second >>> 24] as number) ^
    (tables[0x700 + (first & 0xff)] as number) ^
    (tables[0x600 + ((first >>> 8) & 0xff)] as number) ^
    (tables[0x500 + ((first >>> 16) & 0xff)] as number) ^
    (tables[0x400 + (first >>> 24)] as number)
  );
}
