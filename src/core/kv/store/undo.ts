/**
 * The undo log behind `Keyspace.beginUndo`. It saves each key's value once, before the first write to it. Saving a
 * reference is enough, because while the undo log is active, a collection is copied before its first change, as it is
 * during a snapshot.
 */

import type { ByteString } from '../../base/index.ts';
import type { AwaitedKeys } from './awaited-keys.ts';
import type { StoreData } from './store-data.ts';
import type { StoredValue } from './store-snapshot.ts';

/** The subset of Store that the undo log needs. */
interface Database {
  content: StoreData;
  expiredCount: number;
  readonly awaited: AwaitedKeys;
}

/** What is needed to roll one database back to its state when the undo log began. */
class SavedDatabase {
  readonly #database: Database;
  /** The keys and values to roll back. FLUSHDB leaves this object intact and gives the database a new one. */
  readonly #content: StoreData;
  readonly #totals: StoreData;
  readonly #wasSpread: boolean;
  readonly #expiredCount: number;
  readonly #awaitedCount: number;
  /** The original value of each written key, or null if the key did not exist. */
  readonly #keys = new Map<ByteString, StoredValue | null>();

  constructor(database: Database) {
    this.#database = database;
    this.#content = database.content;
    this.#totals = { ...database.content };
    this.#wasSpread = database.content.maps.count > 1;
    this.#expiredCount = database.expiredCount;
    this.#awaitedCount = database.awaited.changedCount;
  }

  /** Saves a key's previous value for rollback, unless it is already saved. Must be called whenever a key is set. */
  replaced(key: ByteString, before: StoredValue | undefined): void {
    if (this.#database.content !== this.#content || this.#keys.has(key)) return;
    this.#keys.set(key, before ?? null);
  }

  /**
   * Saves a key's value for rollback. Must be called whenever a key is removed. A key created after the undo log began
   * is forgotten instead, or a script that creates and deletes keys could grow the log without limit.
   */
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
  readonly changeCount: number;
  readonly messageCount: number;
  readonly #databases = new Map<Database, SavedDatabase>();

  /** A rollback resets the number of collection changes and of queued Pub/Sub messages to these values. */
  constructor(changeCount: number, messageCount: number) {
    this.changeCount = changeCount;
    this.messageCount = messageCount;
  }

  /** Returns a database's rollback record, creating it if needed. Must be called before the database changes. */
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
