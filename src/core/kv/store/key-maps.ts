/**
 * Where a store keeps its keys: in one map while they are few, then in the many of core/kv/hashing/shards.ts. Each of these packs
 * its short strings (packed-keys.ts). It knows nothing of types, deadlines and memory; store.ts does.
 */

import type { ByteString } from '../../base/index.js';
import { placeHash, shardCount, shardOf } from '../hashing/shards.js';
import { type KeyMap, KeyTable } from './key-table.js';
import { PackedKeys } from './packed-keys.js';
import { packedCharsMax } from './packed-records.js';
import { type StoredValue, StoreSnapshot } from './store-snapshot.js';

type Shard = KeyMap<StoredValue>;

/**
 * The many maps keep so many times the keys of the single one before they pack any. A string is read faster than it is
 * unpacked, and so few of them cost the garbage collector little.
 */
const unpackedFactor = 16;

/** V8 hashes a longer string by its length alone, so a `Map` compares it with all others that are as long. */
export const hashedCharsMax = 16_383;

export class KeyMaps {
  /** The number of keys that are longer than `hashedCharsMax`. */
  longKeyCount = 0;
  readonly #keysInOneMapMax: number;
  /** How many keys each of many maps holds before it packs further ones. */
  readonly #unpackedKeysMax: number;
  #shards: readonly Shard[] = [new Map()];
  /** The packed keys of each of many maps. A key is either here or in the map itself. */
  #packed: readonly PackedKeys[] = [];
  /** The snapshot that must hear of changes. */
  #snapshot: StoreSnapshot | null = null;

  constructor(keysInOneMapMax: number) {
    this.#keysInOneMapMax = keysInOneMapMax;
    this.#unpackedKeysMax = Math.floor((keysInOneMapMax * unpackedFactor) / shardCount);
  }

  /** The number of maps. */
  get count(): number {
    return this.#shards.length;
  }

  get(key: ByteString): StoredValue | undefined {
    if (this.count === 1) return this.#shard(0).get(key, 0);
    const hash = placeHash(key);
    const number = shardOf(hash);
    return this.#packed[number]?.get(key, hash) ?? this.#shard(number).get(key, hash);
  }

  /** Sets what a key holds; undefined removes the key. Returns what it held before. */
  replace(key: ByteString, stored: StoredValue | undefined): StoredValue | undefined {
    if (this.count > 1) return this.#replaceAmongMany(key, stored);
    const before = this.#replaceInMap(0, key, stored, 0);
    if (this.#shard(0).size > this.#keysInOneMapMax) this.spread();
    return before;
  }

  /** Returns the wanted keys of one map; none when there is no such map any more. All packed keys are wanted. */
  keysOf(number: number, isWanted: (stored: StoredValue) => boolean): ByteString[] {
    const keys = this.#packed[number]?.keys() ?? [];
    for (const [key, stored] of this.#shards[number] ?? []) if (isWanted(stored)) keys.push(key);
    return keys;
  }

  /** Spreads the keys of the single map over many. */
  spread(): void {
    const all = this.#shard(0);
    this.#replaceShards(
      Array.from({ length: shardCount }, () => new KeyTable()),
      Array.from({ length: shardCount }, () => new PackedKeys()),
    );
    this.longKeyCount = 0;
    for (const [key, stored] of all) this.replace(key, stored);
  }

  /** Undoes `spread`. There must be no more keys than a single map may hold. */
  gather(): void {
    const all = new Map<ByteString, StoredValue>();
    for (let number = 0; number < this.count; number += 1)
      for (const key of this.keysOf(number, () => true)) all.set(key, this.get(key) as StoredValue);
    this.#replaceShards([all], []);
  }

  /** Gives one of many maps its packed keys, as `PackedKeys.restore` does. */
  restorePacked(number: number, records: ByteString): number {
    return (this.#packed[number] as PackedKeys).restore(number, records);
  }

  beginSnapshot(keyCount: number): StoreSnapshot {
    this.#snapshot = new StoreSnapshot(this.#shards, this.#packed, keyCount);
    return this.#snapshot;
  }

  endSnapshot(): void {
    this.#snapshot = null;
    for (const packed of this.#packed) packed.thaw();
  }

  #shard(number: number): Shard {
    return this.#shards[number] as Shard;
  }

  #replaceAmongMany(key: ByteString, stored: StoredValue | undefined): StoredValue | undefined {
    const hash = placeHash(key);
    const number = shardOf(hash);
    const packed = this.#packed[number] as PackedKeys;
    const isShort =
      typeof stored === 'string' && Math.max(key.length, stored.length) <= packedCharsMax;
    const before = packed.get(key, hash);
    if (before !== undefined && isShort && packed.maybeOverwrite(key, stored, hash)) return before;
    if (before !== undefined) packed.take(key, hash);
    const isCrowded = this.#shard(number).size >= this.#unpackedKeysMax;
    const isPacked = isShort && isCrowded && packed.maybeAdd(key, stored, hash);
    return this.#replaceInMap(number, key, isPacked ? undefined : stored, hash) ?? before;
  }

  #replaceInMap(
    number: number,
    key: ByteString,
    stored: StoredValue | undefined,
    hash: number,
  ): StoredValue | undefined {
    const shard = this.#shard(number);
    const before = shard.get(key, hash);
    if (before === undefined && stored === undefined) return undefined;
    if (key.length > hashedCharsMax)
      this.longKeyCount += Number(before === undefined) - Number(stored === undefined);
    this.#snapshot?.keep(number, key, before);
    if (stored === undefined) shard.delete(key, hash);
    else shard.set(key, stored, hash);
    return before;
  }

  /** A snapshot in progress continues with the old maps, which do not change any more. */
  #replaceShards(shards: readonly Shard[], packed: readonly PackedKeys[]): void {
    this.#shards = shards;
    this.#packed = packed;
    this.#snapshot = null;
  }
}
