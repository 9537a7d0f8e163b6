/**
 * Where a store keeps its keys: in one map while they are few, then in the many of shards.ts, and packed after a
 * restore. It knows nothing of types, deadlines and memory; store.ts does.
 */

import type { ByteString } from '../base/index.js';
import { type KeyMap, KeyTable } from './key-table.js';
import type { PackedKey, PackedKeys } from './packed-keys.js';
import { placeHash, shardCount, shardOf } from './shards.js';
import { type StoredValue, StoreSnapshot } from './store-snapshot.js';

type Shard = KeyMap<StoredValue>;

export class KeyMaps {
  readonly #keysInOneMapMax: number;
  #shards: readonly Shard[] = [new Map()];
  /** The restored keys that nobody has used, by the number of their map. Null when there are none. */
  #packed: (PackedKeys | null)[] | null = null;
  /** The snapshot that must hear of changes. */
  #snapshot: StoreSnapshot | null = null;

  constructor(keysInOneMapMax: number) {
    this.#keysInOneMapMax = keysInOneMapMax;
  }

  /** The number of maps. */
  get count(): number {
    return this.#shards.length;
  }

  get(key: ByteString): StoredValue | undefined {
    const hash = this.#hashOf(key);
    return this.#shardOf(key, hash).get(key, hash);
  }

  /** Sets what a key holds; undefined removes the key. Returns what it held before. */
  replace(key: ByteString, stored: StoredValue | undefined): StoredValue | undefined {
    const hash = this.#hashOf(key);
    const shard = this.#shardOf(key, hash);
    const before = shard.get(key, hash);
    this.#snapshot?.keep(key, hash, before);
    if (stored === undefined) shard.delete(key, hash);
    else shard.set(key, stored, hash);
    if (this.count === 1 && shard.size > this.#keysInOneMapMax) this.#spread();
    return before;
  }

  clear(): void {
    this.#replaceShards([new Map()]);
  }

  /** Returns all keys of one map; none when there is no such map any more. */
  entriesOf(number: number): Iterable<[ByteString, StoredValue]> {
    const packed = this.#packed?.[number];
    if (packed) this.#addUnpacked(number, packed, packed.takeAll());
    return this.#shards[number] ?? [];
  }

  /** Adds the packed keys of one of many maps. They are unpacked when they are first used. */
  addPacked(number: number, packed: PackedKeys): void {
    if (this.count === 1) this.#spread();
    if (packed.isEmpty) return;
    this.#packed ??= this.#shards.map(() => null);
    this.#packed[number] = packed;
  }

  beginSnapshot(keyCount: number): StoreSnapshot {
    this.#snapshot = new StoreSnapshot(this.#shards, this.#packed, keyCount);
    return this.#snapshot;
  }

  endSnapshot(): void {
    this.#snapshot = null;
  }

  /** A single map needs no hash. */
  #hashOf(key: ByteString): number {
    return this.count === 1 ? 0 : placeHash(key);
  }

  /** Returns the map that holds a key, which is unpacked there if necessary. */
  #shardOf(key: ByteString, hash: number): Shard {
    const number = shardOf(hash, this.count);
    const packed = this.#packed?.[number];
    if (packed) this.#addUnpacked(number, packed, packed.takeGroupOf(key));
    return this.#shards[number] as Shard;
  }

  #addUnpacked(number: number, packed: PackedKeys, keys: readonly PackedKey[]): void {
    for (const [key, value] of keys) this.#shards[number]?.set(key, value, placeHash(key));
    if (packed.isEmpty && this.#packed) this.#packed[number] = null;
  }

  #spread(): void {
    const all = this.entriesOf(0);
    this.#replaceShards(Array.from({ length: shardCount }, () => new KeyTable()));
    for (const [key, stored] of all) this.replace(key, stored);
  }

  /** A snapshot in progress continues with the old maps, which do not change any more. */
  #replaceShards(shards: readonly Shard[]): void {
    this.#shards = shards;
    this.#packed = null;
    this.#snapshot = null;
  }
}
