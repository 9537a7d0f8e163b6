/**
 * Which collections a store may change in place. One that a snapshot in progress, an undo or another key
 * still needs as it was is forked first.
 */

import type { Collection } from './collection.js';

export class Ownership {
  /** The number of changes of all collections. It is part of the state, because WATCH compares it. */
  changeCount = 0;
  /** That number when the snapshot in progress began; 0 when there is none. */
  #snapshotCount = 0;
  /** That number before the writes that may be undone; 0 when there are none. */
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

  /** Returns a collection for one key alone: the given one if it is new, or else a copy. */
  own(collection: Collection): Collection {
    const owned = collection.version === 0 ? collection : collection.fork();
    this.changed(owned);
    return owned;
  }
}
