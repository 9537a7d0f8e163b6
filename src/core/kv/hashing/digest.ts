/**
 * The hash functions for the digest that nodes compare to detect diverging states. The digest is a 32-bit sum with one
 * term per key and element, so it is updated incrementally and does not depend on the order of changes.
 *
 * Nodes of different releases compare digests, so any change here needs a new rule set (a version of the state
 * machine's behaviour that all nodes switch to together).
 *
 * Hashing the whole state would take seconds, and a hash chain over the writes would not notice a snapshot that was
 * restored wrongly. The digest can be computed from the state alone, so no file needs to store it.
 */

import {
  type ByteArray,
  type ByteString,
  copyInto,
  newByteArray,
  sliceOf,
} from '../../base/index.ts';

const wordBytes = 4;
/** To keep writes fast, strings longer than this are hashed only by their length and their first and last 4 bytes. */
const wholeBytesMax = 16;
/** Strings longer than this are hashed by length alone, because reading one after an APPEND makes V8 copy it all. */
const readBytesMax = 16 * 1024;

export function digestOf(text: ByteString): number {
  const { length } = text;
  if (length > readBytesMax) return finish(length);
  // In a long string, the second word that is read is its last one.
  const stride = length > wholeBytesMax ? length - wordBytes : wordBytes;
  let digest = length;
  let at = 0;
  for (; at + wordBytes <= length; at += stride) digest = add(digest, wordAt(text, at));
  for (; at < length; at += 1) digest = add(digest, text.charCodeAt(at));
  return finish(digest);
}

/** Like `digestOf`, for at most `readBytesMax` bytes of an array. It is faster than making a string of them. */
export function digestOfBytes(bytes: ByteArray, from: number, length: number): number {
  if (length <= wholeBytesMax) return digestOf(sliceOf(bytes, from, from + length));
  return finish(add(add(length, wordIn(bytes, from)), wordIn(bytes, from + length - wordBytes)));
}

function wordIn(bytes: ByteArray, at: number): number {
  const low = (bytes[at] as number) | ((bytes[at + 1] as number) << 8);
  return low | ((bytes[at + 2] as number) << 16) | ((bytes[at + 3] as number) << 24);
}

const pieceBytes = 4096;
const copy = newByteArray(pieceBytes + wordBytes);
const words = new DataView(copy.buffer, copy.byteOffset, copy.length);

/** Hashes every byte of a string. Copying it to a buffer first is several times faster for long strings. */
export function digestOfAll(text: ByteString): number {
  let digest = text.length;
  for (let from = 0; from < text.length; from += pieceBytes) {
    const piece = text.slice(from, from + pieceBytes);
    copyInto(copy, 0, piece);
    words.setInt32(piece.length, 0);
    for (let at = 0; at < piece.length; at += wordBytes)
      digest = add(digest, words.getInt32(at, true));
  }
  return finish(digest);
}

function wordAt(text: ByteString, at: number): number {
  const low = text.charCodeAt(at) | (text.charCodeAt(at + 1) << 8);
  return low | (text.charCodeAt(at + 2) << 16) | (text.charCodeAt(at + 3) << 24);
}

function add(digest: number, word: number): number {
  return (Math.imul(digest, 0x9e3779b1) + word) | 0;
}

/** Mixes the bits, so that digests do not cancel out in a sum. Distinct inputs give distinct outputs. */
function finish(digest: number): number {
  const product = Math.imul(digest ^ (digest >>> 16) ^ 0x7f4a7c15, 0x85ebca6b);
  return product ^ (product >>> 13);
}

const bits = new DataView(new ArrayBuffer(8));

/** Hashes a double. 0 and -0 get the same hash, because they compare as equal. */
export function digestOfNumber(number: number): number {
  bits.setFloat64(0, number + 0);
  return combine(bits.getInt32(0), bits.getInt32(4));
}

export function digestOfBigInt(number: bigint): number {
  return combine(digestOfNumber(Number(number)), Number(BigInt.asIntN(32, number)));
}

/** Combines two digests. Changing either one always changes the result. */
export function combine(first: number, second: number): number {
  return finish(add(first, second));
}

/**
 * Returns a key's contribution to the store's digest: key hash times value hash. When the value changes, the digest can
 * thus be updated from the difference alone. The key hash is made odd, so that no change is lost modulo 2^32.
 */
export function keyTerm(keyDigest: number, valueDigest: number): number {
  return Math.imul(keyDigest | 1, valueDigest);
}
