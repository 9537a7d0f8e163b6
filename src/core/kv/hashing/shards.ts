/** The hash functions that assign the keys of a large store to shards. store/key-maps.ts holds the shards. */

import type { ByteString } from '../../base/index.ts';

/** The number of maps (shards) that a large store is split into. */
export const shardCount = 1024;

/** Only this many characters at each end of a key are hashed. A shorter key is hashed in full. */
const endCharsMax = 64;

/**
 * Returns the shard for a key's hash.
 *
 * The split is uneven on purpose: the last shard gets twice as many keys as the first. Equal shards would all fill up
 * and resize at the same time; these resize one after another.
 */
export function shardOf(hash: number): number {
  return Math.floor(shardCount * Math.log2(1 + (hash >>> 0) / 2 ** 32));
}

/** Hashes a key to place it in the store. The result is signed, as V8 heap-allocates large unsigned integers. */
export function placeHash(key: ByteString): number {
  return keyHash(key, key.length) | 0;
}

/** Returns a seeded 32-bit hash of the first and last `endChars` characters of a key. */
export function keyHash(key: ByteString, seed: number, endChars = endCharsMax): number {
  const { length } = key;
  const tailAt = Math.max(0, length - endChars);
  return mix(hashOf(key, tailAt, length, hashOf(key, 0, Math.min(tailAt, endChars), seed)));
}

/** FNV-1a, which is simple and gives well-distributed low bits for numeric keys. */
function hashOf(key: ByteString, from: number, to: number, start: number): number {
  let hash = start;
  for (let at = from; at < to; at += 1) hash = Math.imul(hash ^ key.charCodeAt(at), 0x01000193);
  return hash;
}

/** The MurmurHash3 finalizer, which mixes all bits. Returns an unsigned 32-bit integer. */
function mix(hash: number): number {
  const first = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return (second ^ (second >>> 16)) >>> 0;
}
