/**
 * Keys of a large store in the form in which its snapshot holds them, until they are first used. So a
 * node with millions of keys starts soon, and keys that nobody uses take little memory. key-maps.ts unpacks
 * them.
 */

import { assert, type ByteString, encodeNumber } from '../base/index.js';
import { EntryReader } from './entry-reader.js';
import { placeHash } from './shards.js';

/** About how many keys a group holds. They are unpacked together, which must not take long. */
const keysInGroup = 32;

/** A key that never expires, with its value. */
export type PackedKey = readonly [key: ByteString, value: ByteString];

/** The keys of one map of the store, in groups by their hash. */
export class PackedKeys {
  /** Their bytes as `packGroup` wrote them. Null where a group has been unpacked, or was empty. */
  readonly #groups: (ByteString | null)[];
  #groupsLeft = 0;

  constructor(groups: readonly ByteString[]) {
    this.#groups = groups.map((group) => (group === '' ? null : group));
    this.#groupsLeft = this.#groups.filter((group) => group !== null).length;
  }

  get groups(): readonly (ByteString | null)[] {
    return this.#groups;
  }

  get isEmpty(): boolean {
    return this.#groupsLeft === 0;
  }

  /** Returns the number of keys, and the bytes of all keys and values. */
  measure(): { readonly keys: number; readonly bytes: number } {
    let [keys, bytes] = [0, 0];
    for (const group of this.#groups) {
      if (group === null) continue;
      const reader = new EntryReader(group, 0);
      keys += reader.takeNumber();
      bytes += reader.takeNumber();
    }
    return { keys, bytes };
  }

  /** Unpacks the group in which this key is, or would be. Returns nothing for the second time. */
  takeGroupOf(key: ByteString): readonly PackedKey[] {
    return this.#takeGroup(groupOf(key, this.#groups.length));
  }

  takeAll(): readonly PackedKey[] {
    return this.#groups.flatMap((_, number) => this.#takeGroup(number));
  }

  #takeGroup(number: number): readonly PackedKey[] {
    const group = this.#groups[number] ?? null;
    if (group === null) return [];
    this.#groups[number] = null;
    this.#groupsLeft -= 1;
    return unpackGroup(group, (key) => groupOf(key, this.#groups.length) === number);
  }
}

/** Returns into how many groups so many keys are packed: a power of two. */
export function groupCountFor(keys: number): number {
  return 2 ** Math.ceil(Math.log2(Math.max(1, keys / keysInGroup)));
}

export function groupOf(key: ByteString, groupCount: number): number {
  return placeHash(key) & (groupCount - 1);
}

/**
 * Returns the bytes of a group in pieces: the number of its keys, the bytes of all keys and values, and
 * each key and value after its length. Numbers are in LEB128.
 */
export function packGroup(keys: readonly PackedKey[]): ByteString[] {
  if (keys.length === 0) return [];
  const bytes = keys.reduce((sum, [key, value]) => sum + key.length + value.length, 0);
  const pieces = [encodeNumber(keys.length), encodeNumber(bytes)];
  for (const [key, value] of keys) {
    pieces.push(encodeNumber(key.length), key, encodeNumber(value.length), value);
  }
  return pieces;
}

function unpackGroup(group: ByteString, belongsHere: (key: ByteString) => boolean): PackedKey[] {
  const reader = new EntryReader(group, 0);
  const keys: PackedKey[] = [];
  const count = reader.takeNumber();
  reader.takeNumber();
  while (keys.length < count) {
    const key = reader.takeBytes();
    assert(belongsHere(key), 'a key of the snapshot is in another group than its own');
    keys.push([key, reader.takeBytes()]);
  }
  reader.checkEnd();
  return keys;
}
