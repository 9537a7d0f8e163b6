/** Copy-on-write iteration over the keys of a store, which store-snapshot-items.ts encodes. */

import type { ByteString } from '../../base/index.ts';
import type { Collection } from '../values/collection.ts';
import type { Deadline } from './deadlines.ts';
import type { KeyMap } from './key-table.ts';
import type { FrozenKeys, PackedKeys } from './packed-keys.ts';

export type Value = ByteString | Collection;

/** What the store holds for a key: a bare string, or an immutable object with a value and an optional expiry. */
export type StoredValue = ByteString | StoredObject;

interface StoredObject {
  readonly value: Value;
  readonly deadline: Deadline | null;
}

/** The hash tables that hold a database's keys, one per shard, indexed by shard number. */
type Shards = readonly KeyMap<StoredValue>[];

/** A key as it was when the snapshot began. */
export interface KeyValue {
  readonly key: ByteString;
  readonly value: Value;
  /** When the key expires, in ms on the replicated clock. Null if it never does. */
  readonly deadlineMs: number | null;
}

/** The keys of one shard as they were when the snapshot began. */
export interface ShardContent {
  readonly keys: readonly KeyValue[];
  /**
   * The shard's short keys and their values, packed into a byte array that is valid until the store's next write. Null
   * if the store is small enough to keep all keys in one Map.
   */
  readonly packed: FrozenKeys | null;
}

/** The original values of a shard's keys that changed during the snapshot; null if a key did not exist. */
type KeptValues = Map<ByteString, StoredValue | null>;

/**
 * Returns the keys as they were when the snapshot began, shard by shard, while writes continue. Before a key changes in
 * a shard that has not been read yet, its old value is saved.
 */
export class StoreSnapshot {
  /** The number of keys when the snapshot began, including expired ones that were not yet removed. */
  readonly keyCount: number;
  readonly #shards: (Shards[number] | null)[];
  readonly #packed: readonly PackedKeys[];
  readonly #frozen: (FrozenKeys | null)[];
  readonly #kept: (KeptValues | undefined)[] = [];
  #returnedShards = 0;

  constructor(shards: Shards, packed: readonly PackedKeys[], keyCount: number) {
    this.#shards = [...shards];
    this.#packed = packed;
    this.#frozen = packed.map((keys) => keys.freeze());
    this.keyCount = keyCount;
  }

  get shardCount(): number {
    return this.#shards.length;
  }

  /** Saves a key's old value (undefined for a new key) for the snapshot. Must be called before the key changes. */
  keep(shard: number, key: ByteString, stored: StoredValue | undefined): void {
    if (shard < this.#returnedShards) return;
    this.#kept[shard] ??= new Map();
    const kept = this.#kept[shard];
    if (!kept.has(key)) kept.set(key, stored ?? null);
  }

  /** Returns the next shard's keys as of the snapshot, or null after the last. Shards are small, so this is fast. */
  nextShard(): ShardContent | null {
    const number = this.#returnedShards;
    if (number === this.#shards.length) return null;
    const kept = this.#kept[number];
    const keys: KeyValue[] = [];
    for (const [key, stored] of this.#shards[number] ?? [])
      if (!kept?.has(key)) keys.push(keyValueOf(key, stored));
    for (const [key, stored] of kept ?? []) if (stored !== null) keys.push(keyValueOf(key, stored));
    this.#returnedShards += 1;
    this.#shards[number] = null;
    this.#kept[number] = undefined;
    const packed = this.#frozen[number] ?? null;
    this.#frozen[number] = null;
    this.#packed[number]?.thaw();
    return { keys, packed };
  }
}

function keyValueOf(key: ByteString, stored: StoredValue): KeyValue {
  if (typeof stored === 'string') return { key, value: stored, deadlineMs: null };
  return { key, value: stored.value, deadlineMs: stored.deadline?.atMs ?? null };
}
