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
const multiplier = 0x9e3779b1 | 0;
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

/** Hashes every byte of a string. */
export function digestOfAll(text: ByteString): number {
  return digestOfSum(sumOfWords(text), text.length);
}

/**
 * The part of `digestOfAll` that depends on the bytes: a polynomial whose coefficients are the string's words. Copying
 * them to a buffer first is several times faster for long strings.
 */
export function sumOfWords(text: ByteString): number {
  let sum = 0;
  for (let from = 0; from < text.length; from += pieceBytes) {
    const piece = text.slice(from, from + pieceBytes);
    copyInto(copy, 0, piece);
    words.setInt32(piece.length, 0);
    for (let at = 0; at < piece.length; at += wordBytes) sum = add(sum, words.getInt32(at, true));
  }
  return sum;
}

/** Turns `sum`, the `sumOfWords` of `before`, into that of `after`, which is no shorter and differs only in [from, to). */
export function changedSum(
  sum: number,
  before: ByteString,
  after: ByteString,
  from: number,
  to: number,
): number {
  let difference = 0;
  let at = from - (from % wordBytes);
  for (; at < to; at += wordBytes)
    difference = add(difference, paddedWordAt(after, at) - paddedWordAt(before, at));
  const count = wordCount(after.length);
  const kept = shifted(sum, count - wordCount(before.length));
  return (kept + shifted(difference, count - wordCount(at))) | 0;
}

/** Completes `digestOfAll` for a string of `length` bytes. */
export function digestOfSum(sum: number, length: number): number {
  return finish((shifted(length, wordCount(length)) + sum) | 0);
}

function wordCount(bytes: number): number {
  return Math.ceil(bytes / wordBytes);
}

/** Returns what `count` more words of zeros make of a sum. */
function shifted(sum: number, count: number): number {
  let product = sum;
  for (let rest = count, power = multiplier; rest > 0; rest >>= 1, power = Math.imul(power, power))
    if (rest & 1) product = Math.imul(product, power);
  return product;
}

function paddedWordAt(text: ByteString, at: number): number {
  let word = 0;
  for (let each = Math.min(at + wordBytes, text.length) - 1; each >= at; each -= 1)
    word = (word << 8) | text.charCodeAt(each);
  return word;
}

function wordAt(text: ByteString, at: number): number {
  const low = text.charCodeAt(at) | (text.charCodeAt(at + 1) << 8);
  return low | (text.charCodeAt(at + 2) << 16) | (text.charCodeAt(at + 3) << 24);
}

function add(digest: number, word: number): number {
  return (Math.imul(digest, multiplier) + word) | 0;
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
