/**
 * The keys and values of one database, in memory (dissertation 5.1), with an estimate of the memory they take. The
 * commands on them are in ../commands, and the state shared between databases is in keyspace.ts.
 */

import { assertPresent, type ByteString } from '../../base/index.ts';
import { digestOf, keyTerm } from '../hashing/digest.ts';
import { keyHash } from '../hashing/shards.ts';
import { refuseCommand } from '../replies/refusal.ts';
import type { RuleSet } from '../rule-sets.ts';
import { textOf } from '../values/chunked-string.ts';
import type { Collection } from '../values/collection.ts';
import type { Ownership } from '../values/ownership.ts';
import { flatten } from '../values/ropes.ts';
import { AwaitedKeys } from './awaited-keys.ts';
import type { KeyEventKind, KeyEvents } from './key-events.ts';
import { digestOfRecords, recordOverheadBytes } from './packed-records.ts';
import type { Draws } from './random.ts';
import type { RecentWrites } from './recent-writes.ts';
import { isLongString, type RopeKeys } from './rope-keys.ts';
import type { PlacedKey } from './scan-order.ts';
import type { ScriptCache } from './script-cache.ts';
import { emptyContent, type StoreData } from './store-data.ts';
import type { StoredValue, StoreSnapshot, Value } from './store-snapshot.ts';
import { bytesOf, deadlineIn, digestOfStored, valueIn } from './stored-value.ts';
import type { UndoLog } from './undo.ts';
import type { Users } from './users.ts';

/** The estimated memory overhead per key, for its map slot and object headers. */
const keyOverheadBytes = 120;
const deadlineBytes = 80;

/** Applying a log entry removes at most this many expired keys. That is enough, as few entries set multiple TTLs. */
const removedPerEntryMax = 100;

/** `Store.size` excludes keys that have expired but are still stored. For speed, it excludes at most this many. */
const expiredCountMax = 1000;

/** The state that all databases share, and access to the other databases. Keyspace implements it. */
export interface DatabaseOwner {
  readonly ownership: Ownership;
  readonly draws: Draws;
  readonly scripts: ScriptCache;
  readonly users: Users;
  readonly rules: RuleSet;
  /** @internal The rule set that the log has switched to. During a read, `rules` may be a later one. */
  readonly agreedRules: RuleSet;
  /** The replicated clock: the highest timestamp of any applied log entry, in whole ms. */
  readonly logTimeMs: number;
  /** Unix time minus `logTimeMs`, in ms. Null if the running command carries no wall-clock time. */
  readonly dateAheadMs: number | null;
  /** @internal True while a read runs outside the log. */
  readonly isReading: boolean;
  /** The estimated memory of all databases, in bytes. */
  readonly usedBytes: number;
  /** Generates keyspace notifications. Null while they are off. */
  readonly events: KeyEvents | null;
  /** @internal */
  readonly ropeKeys: RopeKeys;
  /** @internal */
  readonly recentWrites: RecentWrites;
  /** @internal Records old values while the current writes may have to be rolled back. Null otherwise. */
  readonly undo: UndoLog | null;
  /**
   * @internal The value of the work counter `scripts.spentSteps` at which a script counts as slow. It is then rolled
   * back, and rerun after the node has warned its peers of the delay (trial.ts). Null for no cutoff.
   */
  readonly trialEndSteps: number | null;
  /** @internal True if the memory limit was already reached when the node began to apply the current log entry. */
  readonly isFull: boolean;
  /**
   * @internal The size of one keyspace event for each write to a key so far, even while notifications are off. The
   * total is not replicated, but what a command adds to it is the same on every node.
   */
  readonly writtenKeyBytes: number;
  /** @internal */
  beginUndo(): void;
  /** @internal */
  endUndo(outcome: 'keep' | 'undo'): void;
  /** @internal */
  noteWrite(database: number, key: ByteString): void;
  database(number: number): Store;
  swap(first: number, second: number): void;
  clear(): void;
}

/**
 * A map of keys with optional deadlines. A key whose deadline has passed counts as absent, even before removal.
 *
 * Deadlines are in log time, which only entries of the log advance, so that all nodes agree. When
 * a key is due in an idle cluster, the leader logs an entry that advances the time.
 */
export class Store {
  readonly owner: DatabaseOwner;
  public number: number;
  readonly ownership: Ownership;
  readonly draws: Draws;
  readonly scripts: ScriptCache;
  /** The keys of this database that clients are blocked on. */
  awaited = new AwaitedKeys();
  /** How many expired keys were removed. Not replicated. */
  expiredCount = 0;
  /** @internal The database's keys, expiry times and running totals. Only this class and undo.ts may use it. */
  content: StoreData;
  readonly #keysInOneMapMax: number;

  /** `number` is the database's index for SELECT. SWAPDB changes it. */
  constructor(owner: DatabaseOwner, number: number, keysInOneMapMax: number) {
    this.owner = owner;
    this.number = number;
    ({ ownership: this.ownership, draws: this.draws, scripts: this.scripts } = owner);
    this.#keysInOneMapMax = keysInOneMapMax;
    this.content = emptyContent(keysInOneMapMax);
  }

  /** The replicated clock: the highest timestamp of any applied log entry, in whole ms. */
  get logTimeMs(): number {
    return this.owner.logTimeMs;
  }

  /** False when there is no key, not even an expired one that is still to be removed. */
  get hasKeys(): boolean {
    return this.content.keyCount > 0;
  }

  /**
   * When the next key expires, in ms on the replicated clock. It is in the past while expired keys await removal. Null
   * if no key has an expiry.
   */
  get nextDeadlineMs(): number | null {
    return this.content.deadlines.first?.atMs ?? null;
  }

  /**
   * The number of keys, without those that have expired. When very many expire together, some of them
   * are counted until they are removed, as in Redis: finding them all would be slow.
   */
  get size(): number {
    return this.content.keyCount - this.#expiredCount;
  }

  /** The number of unexpired keys that have a TTL. */
  get expiringSize(): number {
    return this.content.deadlines.size - this.#expiredCount;
  }

  get #expiredCount(): number {
    return this.content.deadlines.countPassed(this.logTimeMs, expiredCountMax);
  }

  /** The estimated memory of all keys, in bytes, including expired ones until they are removed. */
  get usedBytes(): number {
    return this.content.usedBytes;
  }

  /** The running digest of all keys, including expired ones until they are removed: see core/kv/hashing/digest.ts. */
  get digest(): number {
    return this.content.digest;
  }

  /** Returns a key's string value. Aborts the command with WRONGTYPE for any other type. */
  get(key: ByteString): ByteString | undefined {
    const value = this.value(key);
    return value === undefined ? undefined : (textOf(value) ?? refuseType());
  }

  /** Returns a key's value, of any type. The caller must not modify a returned collection. */
  value(key: ByteString): Value | undefined {
    const stored = this.#find(key);
    return stored === undefined ? undefined : valueIn(stored);
  }

  /** Returns a key's collection, for reading only. Aborts the command with WRONGTYPE for any other type. */
  read<C extends Collection>(key: ByteString, type: new () => C): C | undefined {
    const value = this.value(key);
    return value === undefined || value instanceof type ? value : refuseType();
  }

  /** Like `read`, but accepts any of several types. */
  readAny<C extends Collection>(key: ByteString, types: readonly (new () => C)[]): C | undefined {
    const value = this.value(key);
    if (value === undefined) return undefined;
    return types.some((type) => value instanceof type) ? (value as C) : refuseType();
  }

  /**
   * Calls `change` to modify a key's collection. Creates the collection if the key is absent, and deletes the key if
   * the collection ends up empty. `change` must not call `refuseCommand` after it has modified anything.
   * With `isWatched` false, WATCH ignores the change of an existing key, as Redis does for consumer groups.
   */
  update<C extends Collection, T>(
    key: ByteString,
    type: new () => C,
    change: (collection: C) => T,
    isWatched = true,
  ): T {
    const stored = this.#find(key);
    const before = stored && valueIn(stored);
    if (before !== undefined && !(before instanceof type)) return refuseType();
    const isShared = before !== undefined && this.ownership.isShared(before);
    const collection = isShared ? before.fork() : (before ?? new type());
    const { totals } = collection;
    const { changeCount, usedBytes, digest } = totals;
    const result = change(collection);
    if (totals.changeCount === changeCount) return result;
    if (collection === before) {
      this.#noteChange(key, stored);
      this.content.usedBytes += totals.usedBytes - usedBytes;
      this.#addToDigest(key, totals.digest - digest);
    }
    // Count the change exactly once, here or in `#set`. The count must be the same on all nodes, although only some
    // of them may have had to copy the collection.
    if (collection.isEmpty) {
      this.ownership.changed(collection);
      this.delete(key);
      return result;
    }
    if (collection === before) {
      this.ownership.changed(collection);
      this.awaited.changed(key);
    } else this.#set(key, collection, deadlineIn(stored));
    if (isWatched || before === undefined) this.touch(key);
    return result;
  }

  put(key: ByteString, collection: Collection, deadlineMs: number | null = null): void {
    if (collection.isEmpty) this.delete(key);
    else this.set(key, collection, deadlineMs);
  }

  /** Returns the estimated memory of a key with its value and expiry time. Null when the key is absent. */
  bytesOf(key: ByteString): number | null {
    const stored = this.#find(key);
    if (stored === undefined) return null;
    const ownBytes = key.length + keyOverheadBytes + bytesOf(valueIn(stored));
    return deadlineIn(stored) === null ? ownBytes : ownBytes + deadlineBytes;
  }

  has(key: ByteString): boolean {
    return this.#find(key) !== undefined;
  }

  /** Returns when a key expires, in ms on the replicated clock. Null if it never expires or is absent. */
  deadlineMs(key: ByteString): number | null {
    return deadlineIn(this.#find(key));
  }

  /** Sets a key's value and replaces its expiry time. With a null `deadlineMs`, the key never expires. */
  set(key: ByteString, value: Value, deadlineMs: number | null = null): void {
    this.#set(key, value, deadlineMs);
    this.touch(key);
  }

  /** @internal Counts as a write for WATCH. A command needs it only if Redis counts it although it changes nothing. */
  touch(key: ByteString): void {
    this.owner.noteWrite(this.number, key);
  }

  #set(key: ByteString, value: Value, deadlineMs: number | null): void {
    if (isLongString(value)) this.owner.ropeKeys.add(key);
    if (typeof value === 'string' && deadlineMs === null && this.#maybeOverwrite(key, value))
      return;
    const saved = this.owner.undo?.save(this);
    const stored = this.#newStored(key, value, deadlineMs);
    const before = this.content.maps.replace(key, stored);
    saved?.replaced(key, before);
    this.#addToDigest(key, digestOfStored(stored) - digestOfStored(before));
    if (this.owner.events !== null) this.#noteReplacement(key, before);
    if (before === undefined) {
      // Otherwise the estimate of a later command would flatten the key, before anything is announced.
      if (isLongString(key)) flatten(key);
      this.content.keyCount += 1;
      this.content.usedBytes += key.length + keyOverheadBytes;
    } else {
      this.#release(key, before);
    }
  }

  /** Overwrites a value without reading the old one, which only a rollback would need. */
  #maybeOverwrite(key: ByteString, value: ByteString): boolean {
    const before = this.owner.undo ? null : this.content.maps.maybeOverwrite(key, value);
    if (before === null) return false;
    this.#addToDigest(key, digestOf(value) - before);
    if (this.owner.events !== null) this.#noteChange(key, value);
    return true;
  }

  /** Changes a key's expiry time; null removes it. Returns whether the key exists. */
  setDeadline(key: ByteString, deadlineMs: number | null): boolean {
    const stored = this.#find(key);
    if (stored === undefined) return false;
    this.#set(key, valueIn(stored), deadlineMs);
    if (deadlineMs !== null || deadlineIn(stored) !== null) this.touch(key);
    return true;
  }

  /** Deletes a key. Returns whether it existed. */
  delete(key: ByteString): boolean {
    if (!this.has(key)) return false;
    this.#remove(key);
    this.touch(key);
    return true;
  }

  /** @internal Emits a keyspace event at once. It is for commands whose spec has `event: null`. */
  announce(kind: KeyEventKind, name: string, key: ByteString): void {
    this.owner.events?.emit({ database: this.number, key, kind, name });
  }

  clear(): void {
    this.owner.undo?.save(this);
    this.content = emptyContent(this.#keysInOneMapMax);
    this.awaited.allChanged();
  }

  /** Removes some of the expired keys. It must be called once for each applied entry. */
  removeExpired(): void {
    for (let count = 0; count < removedPerEntryMax; count += 1) {
      const { first } = this.content.deadlines;
      if (!first || first.atMs > this.logTimeMs) return;
      this.#remove(first.key);
      this.expiredCount += 1;
      this.owner.events?.expired(this.number, first.key);
    }
  }

  /**
   * Yields the keys in no particular order. Keys added or removed meanwhile may be missed. Iteration ends even under
   * heavy writes, because each of the hash maps that hold the keys is read only once.
   */
  *keys(): IterableIterator<ByteString> {
    const { count } = this.content.maps;
    for (let number = 0; number < count; number += 1) yield* this.#keysOf(number);
  }

  /** @internal Returns `count` keys in SCAN's order (scan-order.ts) from a place on, including expired ones. */
  keysFrom(start: number, count: number): PlacedKey[] {
    return this.content.maps.keysFrom(start, count);
  }

  /**
   * Returns a page of keys, as SCAN does before rule set 8. It reads the store's hash maps whole, from number `from`, until it has `keysMin`
   * keys. `next` is the next map, or null after the last. A full scan misses no key that exists throughout it: keys
   * move only once, when a store outgrows its single map, and a single map is returned in one call.
   */
  scan(
    from: number,
    keysMin: number,
  ): { readonly keys: ByteString[]; readonly next: number | null } {
    const keys: ByteString[] = [];
    let at = from;
    for (; at < this.content.maps.count && keys.length < keysMin; at += 1)
      for (const key of this.#keysOf(at)) keys.push(key);
    return { keys, next: at < this.content.maps.count ? at : null };
  }

  /**
   * Picks a key as RANDOMKEY does before rule set 8, or returns null if there is none. The choice depends on `seed` and the set
   * of keys, but not on their internal order, which may differ between nodes.
   */
  pickKey(seed: number, inOrder = (keys: ByteString[]) => keys.sort()): ByteString | null {
    const start = keyHash('', seed) % this.content.maps.count;
    const found = this.scan(start, 1).keys;
    const keys = found.length > 0 ? found : this.scan(0, 1).keys;
    const ranks = keys.map((key) => keyHash(key, seed));
    const lowest = ranks.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
    const tied = keys.filter((_, at) => ranks[at] === lowest);
    return inOrder(tied)[0] ?? null;
  }

  /** True once the keys are split across many hash maps. Nodes must agree on it, for SCAN and RANDOMKEY to match. */
  get isSpread(): boolean {
    return this.content.maps.count > 1;
  }

  /** Splits an empty store into many hash maps, before restoring the snapshot of a store that was split that way. */
  spread(): void {
    this.content.maps.spread();
  }

  /** Loads a block of short key-value pairs from a snapshot. The target hash map, at index `shard`, must be empty. */
  restorePacked(shard: number, records: ByteString): void {
    const count = this.content.maps.restorePacked(shard, records);
    this.content.keyCount += count;
    this.content.usedBytes += records.length + count * (keyOverheadBytes - recordOverheadBytes);
    this.content.digest = (this.content.digest + digestOfRecords(records)) | 0;
  }

  /** Starts a point-in-time view of this database. Only Keyspace calls it, because a snapshot covers all databases. */
  beginSnapshot(): StoreSnapshot {
    return this.content.maps.beginSnapshot(this.content.keyCount);
  }

  endSnapshot(): void {
    this.content.maps.endSnapshot();
  }

  #keysOf(number: number): ByteString[] {
    return this.content.maps.keysOf(number, (stored) => this.#isUnexpired(stored));
  }

  #find(key: ByteString): StoredValue | undefined {
    const stored = this.content.maps.get(key);
    if (stored !== undefined && this.#isUnexpired(stored)) return stored;
    this.owner.events?.missed(this.number, key);
    return undefined;
  }

  #isUnexpired(stored: StoredValue): boolean {
    if (typeof stored === 'string' || stored.deadline === null) return true;
    return stored.deadline.atMs > this.logTimeMs;
  }

  /** A key that expired but was not removed yet gets its `expired` event now, and then counts as new. */
  #noteReplacement(key: ByteString, before: StoredValue | undefined): void {
    const hasExpired = before !== undefined && !this.#isUnexpired(before);
    if (hasExpired) this.announce('x', 'expired', key);
    this.#noteChange(key, hasExpired ? undefined : before);
  }

  #noteChange(key: ByteString, stored: StoredValue | undefined): void {
    if (this.owner.events === null) return;
    const before = { exists: stored !== undefined, deadlineMs: deadlineIn(stored) };
    const after = () => ({ exists: this.has(key), deadlineMs: this.deadlineMs(key) });
    this.owner.events.noteChange({ database: this.number, key, before, after });
  }

  #addToDigest(key: ByteString, difference: number): void {
    this.content.digest = (this.content.digest + keyTerm(digestOf(key), difference)) | 0;
  }

  #newStored(key: ByteString, given: Value, deadlineMs: number | null): StoredValue {
    const value = typeof given === 'string' ? given : this.ownership.own(given);
    if (typeof value !== 'string') this.awaited.changed(key);
    this.content.usedBytes += bytesOf(value);
    if (deadlineMs !== null) {
      this.content.usedBytes += deadlineBytes;
      return { value, deadline: this.content.deadlines.add(key, deadlineMs) };
    }
    return typeof value === 'string' ? value : { value, deadline: null };
  }

  /** Cleans up after a key's old value: updates memory use, drops its TTL, and wakes blocked stream readers. */
  #release(key: ByteString, stored: StoredValue): void {
    const value = valueIn(stored);
    this.awaited.released(key, value);
    this.content.usedBytes -= bytesOf(value);
    if (typeof stored === 'string' || stored.deadline === null) return;
    this.content.deadlines.remove(stored.deadline);
    this.content.usedBytes -= deadlineBytes;
  }

  #remove(key: ByteString): void {
    const saved = this.owner.undo?.save(this);
    const stored = assertPresent(
      this.content.maps.replace(key, undefined),
      'a key that is removed is missing',
    );
    saved?.removed(key, stored);
    this.#noteChange(key, stored);
    this.#release(key, stored);
    this.#addToDigest(key, -digestOfStored(stored));
    this.content.keyCount -= 1;
    this.content.usedBytes -= key.length + keyOverheadBytes;
  }
}

function refuseType(): never {
  return refuseCommand('WRONGTYPE Operation against a key holding the wrong kind of value');
}
