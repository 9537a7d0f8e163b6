/**
 * Keeps what writes replace, so that they can be undone: see `Keyspace.beginUndo`. It keeps each key once, as it was
 * before the first write. That is cheap, because a stored value never changes: while writes may be undone, a
 * collection is forked before its first change, as it is during a snapshot.
 */

import type { ByteString } from '../../base/index.js';
import type { AwaitedKeys } from './awaited-keys.js';
import type { StoreData } from './store-data.js';
import type { StoredValue } from './store-snapshot.js';

/** What is needed here of a Store. */
interface Database {
  content: StoreData;
  expiredCount: number;
  readonly awaited: AwaitedKeys;
}

/** One database as it was before the first write. */
class SavedDatabase {
  readonly #database: Database;
  /** FLUSHDB gives the database a new content, and leaves this one as it is. */
  readonly #content: StoreData;
  readonly #totals: StoreData;
  readonly #wasSpread: boolean;
  readonly #expiredCount: number;
  readonly #awaitedCount: number;
  /** Null where a key did not exist. */
  readonly #keys = new Map<ByteString, StoredValue | null>();

  constructor(database: Database) {
    this.#database = database;
    this.#content = database.content;
    this.#totals = { ...database.content };
    this.#wasSpread = database.content.maps.count > 1;
    this.#expiredCount = database.expiredCount;
    this.#awaitedCount = database.awaited.changedCount;
  }

  /** Must be called when a key is set, with what it held. */
  replaced(key: ByteString, before: StoredValue | undefined): void {
    if (this.#database.content !== this.#content || this.#keys.has(key)) return;
    this.#keys.set(key, before ?? null);
  }

  /** Must be called when a key is removed. One that came and went is forgotten, since no limit counts its memory. */
  removed(key: ByteString, before: StoredValue): void {
    if (this.#database.content !== this.#content) return;
    const kept = this.#keys.get(key);
    if (kept === undefined) this.#keys.set(key, before);
    if (kept === null) this.#keys.delete(key);
  }

  restore(): void {
    const { maps, deadlines } = this.#content;
    for (const [key, kept] of this.#keys) {
      const written = maps.replace(key, kept ?? undefined);
      if (typeof written === 'object' && written.deadline) deadlines.remove(written.deadline);
      if (typeof kept === 'object' && kept?.deadline) deadlines.putBack(kept.deadline);
    }
    if (!this.#wasSpread && maps.count > 1) maps.gather();
    this.#database.content = this.#totals;
    this.#database.expiredCount = this.#expiredCount;
    this.#database.awaited.forgetChangesAfter(this.#awaitedCount);
  }
}

export class UndoLog {
  readonly #databases = new Map<Database, SavedDatabase>();

  /** `changeCount` and `messageCount` are those of all databases before the first write. */
  constructor(
    readonly changeCount: number,
    readonly messageCount: number,
  ) {}

  /** Must be called before a database changes. */
  save(database: Database): SavedDatabase {
    const known = this.#databases.get(database);
    if (known) return known;
    const saved = new SavedDatabase(database);
    this.#databases.set(database, saved);
    return saved;
  }

  restoreDatabases(): void {
    for (const saved of this.#databases.values()) saved.restore();
  }
}
