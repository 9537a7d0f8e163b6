/**
 * The state machine's numbered databases, each a Store, and what they share: the clock, random numbers and scripts.
 * Most clients use only database 0, so databases are created on first use.
 *
 * If the databases shared one store and were told apart by key prefixes, SCAN and FLUSHDB would have to search the keys
 * of all databases. A log entry names its database, because SELECT is not replicated.
 */

import { assert, assertPresent, type ByteString } from '../../base/index.ts';
import { databaseCount } from '../arguments/database-number.ts';
import { firstRuleSet, type RuleSet } from '../rule-sets.ts';
import { Ownership } from '../values/ownership.ts';
import { eventBytes, type KeyEvents } from './key-events.ts';
import { ObservedKeys } from './observed-keys.ts';
import { Draws } from './random.ts';
import { RecentWrites, writeHash } from './recent-writes.ts';
import { RopeKeys } from './rope-keys.ts';
import { ScriptCache } from './script-cache.ts';
import { type DatabaseOwner, Store } from './store.ts';
import type { StoreSnapshot } from './store-snapshot.ts';
import { UndoLog } from './undo.ts';
import { Users } from './users.ts';

/**
 * A store with more keys than this is sharded into many maps. V8 copies a Map when it grows, which would block the node
 * for 100 ms at a million keys, whereas shards grow one at a time.
 */
const keysInOneMapMax = 4096;

/** The keys of one database as they were when a snapshot began. */
export interface DatabaseSnapshot {
  readonly number: number;
  readonly keys: StoreSnapshot;
}

export class Keyspace implements DatabaseOwner {
  readonly ownership = new Ownership();
  readonly draws = new Draws();
  readonly scripts: ScriptCache;
  readonly users: Users;
  /** The replicated clock: the highest timestamp of any applied log entry, in whole ms. */
  logTimeMs = 0;
  /** The limits and costs under which commands run. A log entry can switch them to a newer version. */
  rules = firstRuleSet;
  /** Unix time minus the replicated clock, or null if unknown. It is set for each command and is not replicated. */
  dateAheadMs: number | null = null;
  /** @internal While a read runs outside the log, what `rules` was before. Otherwise null. Not replicated. */
  rulesBeforeRead: RuleSet | null = null;
  /** Generates keyspace notifications. Null while they are off. Not replicated. */
  events: KeyEvents | null = null;
  /** @internal */
  readonly ropeKeys = new RopeKeys((key) => this.#used.map((store) => store.value(key)));
  /** @internal */
  readonly recentWrites = new RecentWrites();
  /** @internal */
  readonly observedKeys = new ObservedKeys();
  /** @internal */
  undo: UndoLog | null = null;
  /** @internal */
  trialEndSteps: number | null = null;
  /** @internal */
  isFull = false;
  /** @internal */
  writtenKeyBytes = 0;
  /** The key count above which a database uses many hash tables. Tests lower it. Must be equal on all nodes. */
  readonly keysInOneMapMax: number;
  /** The databases, indexed by number. Those not used yet are undefined. */
  readonly #stores: (Store | undefined)[] = [];
  /** The databases created so far: `#stores` without the gaps. */
  #used: readonly Store[] = [];
  /** The databases included in the snapshot in progress. Null when there is no such snapshot. */
  #snapshotted: readonly Store[] | null = null;

  constructor(oneMapMax = keysInOneMapMax, scripts = new ScriptCache(), users = new Users()) {
    this.keysInOneMapMax = oneMapMax;
    this.scripts = scripts;
    this.users = users;
  }

  /** @internal */
  get isReading(): boolean {
    return this.rulesBeforeRead !== null;
  }

  /** @internal */
  get agreedRules(): RuleSet {
    return this.rulesBeforeRead ?? this.rules;
  }

  /** Returns a database. `number` is less than `databaseCount`. */
  database(number: number): Store {
    return this.#stores[number] ?? this.#open(number);
  }

  #open(number: number): Store {
    assert(number < databaseCount, 'there is no such database', number);
    const store = new Store(this, number, this.keysInOneMapMax);
    this.#stores[number] = store;
    this.#used = [...this.#used, store];
    return store;
  }

  /** Returns the databases that hold keys, in the order of their numbers. */
  filled(): readonly Store[] {
    return this.#used.filter(({ size }) => size > 0).sort((a, b) => a.number - b.number);
  }

  get size(): number {
    return this.#used.reduce((sum, { size }) => sum + size, 0);
  }

  /** The estimated memory of all keys, in bytes. */
  get usedBytes(): number {
    const used = this.#used;
    let sum = 0;
    for (let at = 0; at < used.length; at += 1) sum += (used[at] as Store).usedBytes;
    return sum;
  }

  /** The earliest `Store.nextDeadlineMs` of all databases, or null if no key has an expiry. */
  get nextDeadlineMs(): number | null {
    let next: number | null = null;
    for (const { nextDeadlineMs } of this.#used)
      if (nextDeadlineMs !== null && nextDeadlineMs < (next ?? Infinity)) next = nextDeadlineMs;
    return next;
  }

  /** How many expired keys this node has removed. Not replicated. */
  get expiredCount(): number {
    return this.#used.reduce((sum, { expiredCount }) => sum + expiredCount, 0);
  }

  /** Removes some of the expired keys. It must be called once for each applied entry. */
  removeExpired(): void {
    const used = this.#used;
    for (let at = 0; at < used.length; at += 1) (used[at] as Store).removeExpired();
  }

  /** @internal Records a write to a key, for WATCH and for the limit on a script's keyspace events. */
  noteWrite(database: number, key: ByteString): void {
    const { recentWrites, observedKeys } = this;
    this.writtenKeyBytes += eventBytes + key.length;
    if (this.rules.watchesEveryWrite) recentWrites.add(writeHash(database, key));
    if (observedKeys.size > 0) observedKeys.written(database, key, recentWrites.count);
  }

  /** Swaps two databases, for SWAPDB. Blocked clients keep waiting on the same database number. */
  swap(first: number, second: number): void {
    const [a, b] = [this.database(first), this.database(second)];
    if (a === b) return;
    [this.#stores[first], this.#stores[second]] = [b, a];
    [a.number, b.number] = [second, first];
    [a.awaited, b.awaited] = [b.awaited, a.awaited];
    for (const { awaited, number } of [a, b]) {
      awaited.allChanged();
      if (this.rules.watchesEveryWrite) this.recentWrites.add(writeHash(number, null));
      for (const key of this.observedKeys.keysIn(number))
        if (a.has(key) || b.has(key))
          this.observedKeys.written(number, key, this.recentWrites.count);
    }
  }

  clear(): void {
    for (const store of this.#used) store.clear();
  }

  /**
   * Starts recording writes, so that `endUndo` can roll them back along with their Pub/Sub messages, keyspace
   * notifications and wake-ups of blocked clients. This covers the keys of all databases, but not SWAPDB, users,
   * functions or cached scripts, which no script can change.
   * @internal
   */
  beginUndo(): void {
    assert(this.undo === null, 'other writes may still be undone');
    this.undo = new UndoLog(this.ownership.changeCount, this.scripts.published.count);
    this.ownership.undoCount = this.ownership.changeCount;
    this.events?.hold();
    this.recentWrites.beginUndo();
    this.observedKeys.beginUndo();
  }

  /** @internal */
  endUndo(outcome: 'keep' | 'undo'): void {
    const undo = assertPresent(this.undo, 'no writes can be undone');
    this.undo = null;
    this.ownership.undoCount = 0;
    this.events?.endHold(outcome === 'keep');
    this.recentWrites.endUndo(outcome);
    this.observedKeys.endUndo(outcome);
    if (outcome === 'keep') return;
    undo.restoreDatabases();
    this.ownership.changeCount = undo.changeCount;
    this.scripts.published.dropAfter(undo.messageCount);
  }

  /** Starts a snapshot of the databases. Skips empty ones, except database 0 and any that use many hash tables. */
  beginSnapshot(): readonly DatabaseSnapshot[] {
    assert(this.#snapshotted === null, 'another snapshot is in progress');
    this.ownership.beginSnapshot();
    const first = this.database(0);
    const others = this.#used.filter(
      (store) => store !== first && (store.hasKeys || store.isSpread),
    );
    this.#snapshotted = [first, ...others.sort((a, b) => a.number - b.number)];
    return this.#snapshotted.map((store) => ({
      number: store.number,
      keys: store.beginSnapshot(),
    }));
  }

  endSnapshot(): void {
    this.ownership.endSnapshot();
    for (const store of this.#snapshotted ?? []) store.endSnapshot();
    this.#snapshotted = null;
  }
}
