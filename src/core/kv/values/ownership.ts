/**
 * Copy-on-write bookkeeping, which decides whether a collection may be modified in place. A collection must be copied
 * first if a snapshot in progress, the undo log or another key still needs its old contents.
 */

import type { Collection } from './collection.js';

export class Ownership {
  /** Counts the changes to all collections. It is replicated state, because WATCH compares versions taken from it. */
  changeCount = 0;
  /** The `changeCount` when the snapshot in progress began; 0 when there is none. */
  #snapshotCount = 0;
  /** The `changeCount` when the active undo log began; 0 when there is none. */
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

  /** Must be called after a change of a collection that belongs to a key. */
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
