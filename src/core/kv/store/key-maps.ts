/**
 * The key storage of one database: a single Map while it is small, and then many shards (hashing/shards.ts). Each shard
 * packs short strings into a byte array (packed-keys.ts). Types, expiry and memory accounting are left to store.ts.
 */

import type { ByteString } from '../../base/index.ts';
import { placeHash, shardCount, shardOf } from '../hashing/shards.ts';
import { type KeyMap, KeyTable } from './key-table.ts';
import { PackedKeys } from './packed-keys.ts';
import { packedCharsMax } from './packed-records.ts';
import { firstPlaced, OrderedKeys, type PlacedKey, placed, placesPerShard } from './scan-order.ts';
import { type StoredValue, StoreSnapshot } from './store-snapshot.ts';

type Shard = KeyMap<StoredValue>;

/**
 * A database stores new keys in byte arrays outside V8's heap only once it has about this many times `keysInOneMapMax`
 * keys. Plain strings are faster to read, and below that count they cost the garbage collector little.
 */
const unpackedFactor = 4;

/** The longest string that V8 hashes by content. Longer `Map` keys of equal length all collide. */
export const hashedCharsMax = 16_383;

export class KeyMaps {
  /** The number of keys that are longer than `hashedCharsMax`. */
  longKeyCount = 0;
  readonly #keysInOneMapMax: number;
  /** How many keys each of a large database's maps holds as JS strings, before further ones are stored off-heap. */
  readonly #unpackedKeysMax: number;
  #shards: readonly Shard[] = [new Map()];
  /** Off-heap storage for short keys and values, one per shard. A key is either here or in `#shards`, never both. */
  #packed: readonly PackedKeys[] = [];
  /** The snapshot in progress, which must be given a key's old value before the key changes. */
  #snapshot: StoreSnapshot | null = null;
  /** The keys of the single Map in SCAN's order. Null unless they were asked for lately, so that writes pay nothing. */
  #ordered: OrderedKeys | null = null;

  constructor(keysInOneMapMax: number) {
    this.#keysInOneMapMax = keysInOneMapMax;
    this.#unpackedKeysMax = Math.floor((keysInOneMapMax * unpackedFactor) / shardCount);
  }

  /** The number of shards, which is 1 until the database grows large enough to be split. */
  get count(): number {
    return this.#shards.length;
  }

  get(key: ByteString): StoredValue | undefined {
    const shards = this.#shards;
    return shards.length === 1 ? (shards[0] as Shard).get(key, 0) : this.#getAmongMany(key);
  }

  #getAmongMany(key: ByteString): StoredValue | undefined {
    const hash = placeHash(key);
    const number = shardOf(hash);
    return this.#packed[number]?.get(key, hash) ?? this.#shard(number).get(key, hash);
  }

  /** Overwrites an off-heap value with one of the same length, and returns the old one's digest. Otherwise null. */
  maybeOverwrite(key: ByteString, value: ByteString): number | null {
    if (this.count === 1 || value.length > packedCharsMax) return null;
    const hash = placeHash(key);
    return (this.#packed[shardOf(hash)] as PackedKeys).maybeOverwrite(key, value, hash);
  }

  /** Sets what a key holds; undefined removes the key. Returns what it held before. */
  replace(key: ByteString, stored: StoredValue | undefined): StoredValue | undefined {
    if (this.count > 1) return this.#replaceAmongMany(key, stored);
    const before = this.#replaceInMap(0, key, stored, 0);
    if (this.#ordered && (before === undefined) !== (stored === undefined)) {
      this.#ordered.change(key, before === undefined);
      if (this.#ordered.changesSinceUse > this.#keysInOneMapMax) this.#ordered = null;
    }
    if (this.#shard(0).size > this.#keysInOneMapMax) this.spread();
    return before;
  }

  /**
   * Lists the keys in one shard (one of the maps that a large database is split into), or none if it no longer exists.
   * `isWanted` is not asked about the keys stored off-heap in `#packed`, which never expire.
   */
  keysOf(number: number, isWanted: (stored: StoredValue) => boolean): ByteString[] {
    const keys = this.#packed[number]?.keys() ?? [];
    for (const [key, stored] of this.#shards[number] ?? []) if (isWanted(stored)) keys.push(key);
    return keys;
  }

  /** Returns the first `count` keys from a place on (scan-order.ts), and any that share a place with the last. */
  keysFrom(start: number, count: number): PlacedKey[] {
    if (this.count === 1) {
      this.#ordered ??= new OrderedKeys(this.keysOf(0, () => true));
      return this.#ordered.from(start, count);
    }
    const found: PlacedKey[] = [];
    let number = Math.floor(start / placesPerShard);
    for (; number < this.count && found.length < count; number += 1) {
      const table = this.#shard(number) as KeyTable<StoredValue>;
      const packed = this.#packed[number] as PackedKeys;
      if (table.size + packed.size === 0) continue;
      const [from, left] = [Math.max(0, start - number * placesPerShard), count - found.length];
      const keys = table.keysFrom(from, left).concat(packed.keysFrom(from, left));
      const candidates = keys.map(placed).filter(({ place }) => place >= start);
      for (const key of firstPlaced(candidates, left)) found.push(key);
    }
    return found;
  }

  /** Splits the single map into `shardCount` shards. */
  spread(): void {
    const all = this.#shard(0);
    this.#replaceShards(
      Array.from({ length: shardCount }, () => new KeyTable()),
      Array.from({ length: shardCount }, () => new PackedKeys()),
    );
    this.longKeyCount = 0;
    for (const [key, stored] of all) this.replace(key, stored);
  }

  /** Merges all shards into one Map when writes are rolled back. The key count must not exceed `keysInOneMapMax`. */
  gather(): void {
    const all = new Map<ByteString, StoredValue>();
    for (let number = 0; number < this.count; number += 1)
      for (const key of this.keysOf(number, () => true)) all.set(key, this.get(key) as StoredValue);
    this.#replaceShards([all], []);
  }

  /** Loads short keys and values from a snapshot into the off-heap storage of map `number`. Returns their count. */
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
    const before = packed.take(key, hash);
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

  /** Swaps in new maps. A snapshot in progress keeps reading the old ones, which no longer change. */
  #replaceShards(shards: readonly Shard[], packed: readonly PackedKeys[]): void {
    this.#shards = shards;
    this.#packed = packed;
    this.#ordered = null;
    this.#snapshot = null;
  }
}
