/**
 * The numbered databases of the state machine, each a store of its own, and what they share: the time, the
 * random numbers and the scripts. Most clients use database 0 alone, so the others are made when needed.
 */

import { assert, assertPresent } from '../../base/index.js';
import { databaseCount } from '../arguments/database-number.js';
import { firstRuleSet } from '../rule-sets.js';
import { Ownership } from '../values/ownership.js';
import type { KeyEvents } from './key-events.js';
import { Draws } from './random.js';
import { ScriptCache } from './script-cache.js';
import { type DatabaseOwner, Store } from './store.js';
import type { StoreSnapshot } from './store-snapshot.js';
import { UndoLog } from './undo.js';
import { Users } from './users.js';

/**
 * A store with more keys than this spreads them over many maps. V8 copies a map when it grows, which
 * would hold the node for a tenth of a second at a million keys; many maps grow one by one.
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
  /** The highest log time that was applied, in whole ms. Only entries of the log advance it. */
  logTimeMs = 0;
  /** The latest rule set that an applied entry has named. */
  rules = firstRuleSet;
  /** It holds for the command that runs, and is not part of the state. */
  dateAheadMs: number | null = null;
  /** Null while keyspace notifications are off. It is not part of the state. */
  events: KeyEvents | null = null;
  /** @internal */
  undo: UndoLog | null = null;
  /** @internal */
  trialEndSteps: number | null = null;
  /** @internal */
  isFull = false;
  /** Tests lower it, so that a few keys are spread and packed. All nodes need the same. */
  readonly keysInOneMapMax: number;
  /** By number. */
  readonly #stores: (Store | undefined)[] = [];
  /** The same without gaps. */
  #used: readonly Store[] = [];
  /** Those of which a snapshot in progress holds keys. Null when there is none. */
  #snapshotted: readonly Store[] | null = null;

  constructor(oneMapMax = keysInOneMapMax, scripts = new ScriptCache(), users = new Users()) {
    this.keysInOneMapMax = oneMapMax;
    this.scripts = scripts;
    this.users = users;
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

  /** The number of keys in all databases. */
  get size(): number {
    return this.#used.reduce((sum, { size }) => sum + size, 0);
  }

  /** The estimated memory of all keys, in bytes. */
  get usedBytes(): number {
    let sum = 0;
    for (const { usedBytes } of this.#used) sum += usedBytes;
    return sum;
  }

  /** The time at which the next key expires, as `Store.nextDeadlineMs` says it. */
  get nextDeadlineMs(): number | null {
    let next: number | null = null;
    for (const { nextDeadlineMs } of this.#used)
      if (nextDeadlineMs !== null && nextDeadlineMs < (next ?? Infinity)) next = nextDeadlineMs;
    return next;
  }

  /** How many keys this node has removed because they had expired. It is not part of the state. */
  get expiredCount(): number {
    return this.#used.reduce((sum, { expiredCount }) => sum + expiredCount, 0);
  }

  /** Removes some of the expired keys. It must be called once for each applied entry. */
  removeExpired(): void {
    for (const store of this.#used) store.removeExpired();
  }

  /** Gives each of two databases the keys of the other. Clients that wait for keys stay where they are. */
  swap(first: number, second: number): void {
    const [a, b] = [this.database(first), this.database(second)];
    if (a === b) return;
    [this.#stores[first], this.#stores[second]] = [b, a];
    [a.number, b.number] = [second, first];
    [a.awaited, b.awaited] = [b.awaited, a.awaited];
    for (const { awaited } of [a, b]) awaited.allChanged();
  }

  /** Removes the keys of all databases. */
  clear(): void {
    for (const store of this.#used) store.clear();
  }

  /**
   * Lets the writes until `endUndo` be undone, with their messages, events and wake-ups. That covers the keys of all
   * databases, but not `swap`, users, functions and cached scripts, which no script can change.
   * @internal
   */
  beginUndo(): void {
    assert(this.undo === null, 'other writes may still be undone');
    this.undo = new UndoLog(this.ownership.changeCount, this.scripts.published.count);
    this.ownership.undoCount = this.ownership.changeCount;
    this.events?.hold();
  }

  /** @internal */
  endUndo(outcome: 'keep' | 'undo'): void {
    const undo = assertPresent(this.undo, 'no writes can be undone');
    this.undo = null;
    this.ownership.undoCount = 0;
    this.events?.endHold(outcome === 'keep');
    if (outcome === 'keep') return;
    undo.restoreDatabases();
    this.ownership.changeCount = undo.changeCount;
    this.scripts.published.dropAfter(undo.messageCount);
  }

  /** Fixes one moment of database 0, and of all others that differ from a new one. */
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
