/** SHA-1, which Redis uses to identify scripts. It is not used for security. */

import type { ByteString } from '../base/index.ts';

const blockBytes = 64;

/** Returns the SHA-1 of bytes in 40 hexadecimal digits (RFC 3174). */
export function sha1(bytes: ByteString): string {
  const sums = new Int32Array([0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0]);
  const blockCount = Math.ceil((bytes.length + 9) / blockBytes);
  const words = new Int32Array(80);
  for (let block = 0; block < blockCount; block += 1) {
    for (let at = 0; at < 16; at += 1) words[at] = wordAt(bytes, block * blockBytes + at * 4);
    if (block === blockCount - 1) {
      words[14] = Math.floor(bytes.length / 2 ** 29);
      words[15] = (bytes.length * 8) >>> 0;
    }
    addBlock(sums, words);
  }
  return [...sums].map((sum) => (sum >>> 0).toString(16).padStart(8, '0')).join('');
}

/** Reads a big-endian word of the message, applying SHA-1's padding (0x80, then zeros) past its end. */
function wordAt(bytes: ByteString, at: number): number {
  let word = 0;
  for (let next = at; next < at + 4; next += 1) {
    const byte = next === bytes.length ? 0x80 : 0;
    word = (word << 8) | (next < bytes.length ? bytes.charCodeAt(next) : byte);
  }
  return word;
}

function addBlock(sums: Int32Array, words: Int32Array): void {
  for (let at = 16; at < 80; at += 1) {
    const mixed = word(words, at - 3) ^ word(words, at - 8) ^ word(words, at - 14);
    words[at] = rotate(mixed ^ word(words, at - 16), 1);
  }
  let a = word(sums, 0);
  let b = word(sums, 1);
  let c = word(sums, 2);
  let d = word(sums, 3);
  let e = word(sums, 4);
  for (let at = 0; at < 80; at += 1) {
    const next = (rotate(a, 5) + round(at, b, c, d) + e + word(words, at)) | 0;
    e = d;
    d = c;
    c = rotate(b, 30);
    b = a;
    a = next;
  }
  [a, b, c, d, e].forEach((sum, at) => {
    sums[at] = word(sums, at) + sum;
  });
}

function word(words: Int32Array, at: number): number {
  return words[at] as number;
}

function rotate(value: number, by: number): number {
  return (value << by) | (value >>> (32 - by));
}

function round(at: number, b: number, c: number, d: number): number {
  if (at < 20) return ((b & c) | (~b & d)) + 0x5a827999;
  if (at < 40) return (b ^ c ^ d) + 0x6ed9eba1;
  if (at < 60) return ((b & c) | (b & d) | (c & d)) + 0x8f1bbcdc;
  return (b ^ c ^ d) + 0xca62c1d6;
}
