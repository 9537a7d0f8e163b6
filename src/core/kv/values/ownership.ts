/**
 * Copy-on-write bookkeeping, which decides whether a collection may be modified in place. A collection must be copied
 * first if a snapshot in progress, the undo log or another key still needs its old contents.
 */

import type { Collection } from './collection.ts';

export class Ownership {
  /** The last version number given to any collection. Nodes must agree on it, because it seeds random numbers. */
  changeCount = 0;
  /** Collections up to this version are copied on write, because a snapshot is reading them. 0 between snapshots. */
  #snapshotCount = 0;
  /** Collections up to this version are copied on write, to allow a rollback. 0 while no rollback is possible. */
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
