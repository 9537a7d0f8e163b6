/**
 * The arithmetic of the digest by which nodes compare their states (decision 47). It is a sum of 32 bits with a term for
 * each key and element, so it follows each change at once, and does not depend on the order of changes.
 *
 * Nodes of different versions compare it, so only a new rule set may change what is computed here.
 */

import { type ByteString, copyInto, newByteArray } from '../base/index.js';

/** A longer string counts by its length and so many of its first bytes, because each write pays for them on every node. */
const digestedBytesMax = 128;
/** A longer string counts by its length alone. To read any byte of it, V8 would copy it after each APPEND. */
const readBytesMax = 16 * 1024;
/** The chars of a shorter string are read one by one. A longer one is read faster from a copy, four bytes at a time. */
const copiedBytesMin = 24;
const wordBytes = 4;

const copy = newByteArray(4096 + wordBytes);
const words = new DataView(copy.buffer, copy.byteOffset, copy.length);
const pieceBytes = copy.length - wordBytes;

export function digestOf(text: ByteString): number {
  const { length } = text;
  if (length <= digestedBytesMax) return finish(addPiece(length, text));
  return finish(length > readBytesMax ? length : addPiece(length, text.slice(0, digestedBytesMax)));
}

/** Returns a digest of every byte, however many there are. */
export function digestOfAll(text: ByteString): number {
  let digest = text.length;
  for (let at = 0; at < text.length; at += pieceBytes)
    digest = addPiece(digest, text.slice(at, at + pieceBytes));
  return finish(digest);
}

function addPiece(start: number, piece: ByteString): number {
  const { length } = piece;
  let digest = start;
  if (length < copiedBytesMin) {
    for (let at = 0; at < length; at += 1) digest = add(digest, piece.charCodeAt(at));
    return digest;
  }
  copyInto(copy, 0, piece);
  words.setInt32(length, 0);
  for (let at = 0; at < length; at += wordBytes) digest = add(digest, words.getInt32(at, true));
  return digest;
}

function add(digest: number, word: number): number {
  return (Math.imul(digest, 0x9e3779b1) + word) | 0;
}

/** Spreads the bits, so that digests do not cancel each other in a sum. Different numbers stay different. */
function finish(digest: number): number {
  const product = Math.imul(digest ^ (digest >>> 16) ^ 0x7f4a7c15, 0x85ebca6b);
  return product ^ (product >>> 13);
}

const bits = new DataView(new ArrayBuffer(8));

/** 0 and -0 have the same digest, because they are equal. */
export function digestOfNumber(number: number): number {
  bits.setFloat64(0, number + 0);
  return combine(bits.getInt32(0), bits.getInt32(4));
}

export function digestOfBigInt(number: bigint): number {
  return combine(digestOfNumber(Number(number)), Number(BigInt.asIntN(32, number)));
}

/** Returns a digest of two, which another value of either one always changes. */
export function combine(first: number, second: number): number {
  return finish(add(first, second));
}

/**
 * Returns the term of a key whose value has a digest. It is linear, so a change of the value needs only the difference.
 * The factor is odd, so no difference vanishes.
 */
export function keyTerm(keyDigest: number, valueDigest: number): number {
  return Math.imul(keyDigest | 1, valueDigest);
}
