/**
 * Copy-on-write bookkeeping, which decides whether a collection may be modified in place. A collection must be copied
 * first if a snapshot in progress, the undo log or another key still needs its old contents.
 */

import type { Collection } from './collection.js';

export class Ownership {
  /** Counts the changes to all collections. It is replicated state, because WATCH compares versions taken from it. */
  changeCount = 0;
  /** `changeCount` at the start of the running snapshot, or 0. Collections unchanged since are copied on write. */
  #snapshotCount = 0;
  /** `changeCount` at the start of the active undo log, or 0. Collections unchanged since are copied on write. */
  undoCount = 0;

  beginSnapshot(): void {
    this.#snapshotCount = this.changeCount;
  }

  endSnapshot(): void {
    this.#snapshotCount = 0;
  }

  isShared(collection: Collection): boolean {
    return collection.version <= Math.max(this.#snapshotCount, this.undoCount);
  }

  /** Gives a stored collection a new version number. Must be called after each modification of it. */
  changed(collection: Collection): void {
    this.changeCount += 1;
    collection.version = this.changeCount;
  }

  /** Returns a collection that no other key shares: the argument if it was never stored, and otherwise a copy. */
  own(collection: Collection): Collection {
    const owned = collection.version === 0 ? collection : collection.fork();
    this.changed(owned);
    return owned;
  }
}
