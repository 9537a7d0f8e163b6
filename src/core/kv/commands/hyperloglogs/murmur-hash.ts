/** MurmurHash64A with Redis's seed. It computes with halves of 32 bits, which is many times faster than BigInt. */

import type { ByteString } from '../../../base/index.ts';

const seed = 0xadc83b19;
const multiplierHigh = 0xc6a4a793;
const multiplierLow = 0x5bd1e995;
const wordBytes = 8;

/** A mutable 64-bit integer, stored as two 32-bit halves. */
class Word {
  high = 0;
  low = 0;

  /** Loads 8 little-endian bytes from `at`. Bytes past the end of the string read as 0. */
  read(bytes: ByteString, at: number): this {
    this.low = halfAt(bytes, at);
    this.high = halfAt(bytes, at + wordBytes / 2);
    return this;
  }

  multiply(): this {
    const { high, low } = this;
    // Multiply the low halves 16 bits at a time, so that each product is below 2^48 and exact in a double.
    const lower = (low & 0xffff) * multiplierLow;
    const upper = (low >>> 16) * multiplierLow + Math.floor(lower / 2 ** 16);
    const carry = Math.floor(upper / 2 ** 16);
    this.high = (carry + Math.imul(low, multiplierHigh) + Math.imul(high, multiplierLow)) | 0;
    this.low = Math.imul(low, multiplierLow);
    return this;
  }

  xor(other: Word): this {
    this.high ^= other.high;
    this.low ^= other.low;
    return this;
  }

  /** Computes `word ^= word >> 47`. */
  fold(): this {
    this.low ^= this.high >>> 15;
    return this;
  }
}

function halfAt(bytes: ByteString, at: number): number {
  let half = 0;
  for (let each = Math.min(at + 3, bytes.length - 1); each >= at; each -= 1)
    half = (half << 8) | bytes.charCodeAt(each);
  return half;
}

/** Returns the hash as two unsigned 32-bit halves. */
export function murmurHash64(bytes: ByteString): readonly [high: number, low: number] {
  const [hash, word] = [new Word(), new Word()];
  hash.low = bytes.length;
  hash.multiply().low ^= seed;
  let at = 0;
  for (; at + wordBytes <= bytes.length; at += wordBytes)
    hash.xor(word.read(bytes, at).multiply().fold().multiply()).multiply();
  if (at < bytes.length) hash.xor(word.read(bytes, at)).multiply();
  hash.fold().multiply().fold();
  return [hash.high >>> 0, hash.low >>> 0];
}
