/** How the keys of a large store are spread over many maps; key-maps.ts holds the maps. */

import type { ByteString } from '../../base/index.js';

/** The number of maps of a large store. */
export const shardCount = 1024;

/** The chars at each end of a key that decide its map; a shorter key counts as a whole. */
const endCharsMax = 64;

/**
 * Returns the number of the map that holds the keys with a hash.
 *
 * The last map gets twice the keys of the first. With equal shares all maps would be full, and copied,
 * at the same time; so they grow one after the other while the number of keys doubles.
 */
export function shardOf(hash: number): number {
  return Math.floor(shardCount * Math.log2(1 + (hash >>> 0) / 2 ** 32));
}

/** Returns the hash that decides where a key is kept. It has a sign, since V8 would allocate larger numbers. */
export function placeHash(key: ByteString): number {
  return keyHash(key, key.length) | 0;
}

/** Returns 32 bits that depend on the ends of a key and on the seed. */
export function keyHash(key: ByteString, seed: number): number {
  const { length } = key;
  const tailAt = Math.max(0, length - endCharsMax);
  return mix(hashOf(key, tailAt, length, hashOf(key, 0, Math.min(tailAt, endCharsMax), seed)));
}

/** FNV-1a, which is short and spreads digits well in its low bits. */
function hashOf(key: ByteString, from: number, to: number, start: number): number {
  let hash = start;
  for (let at = from; at < to; at += 1) hash = Math.imul(hash ^ key.charCodeAt(at), 0x01000193);
  return hash;
}

/** The last steps of MurmurHash3, which spread to all bits. Returns 32 bits without a sign. */
function mix(hash: number): number {
  const first = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return (second ^ (second >>> 16)) >>> 0;
}
