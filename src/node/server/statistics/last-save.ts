/** When this node last had all of its state in a snapshot, which LASTSAVE and INFO tell. Writes are synced before that. */

import { beforeLog, type LogIndex } from '../../../core/raft/index.js';

export class LastSave {
  #snapshotIndex: LogIndex = beforeLog;
  /** By the calendar. Before there is a snapshot, when the node began, as in Redis. */
  atMs = Date.now();

  /** Must be called after each turn of the replica, with the index of its latest snapshot. */
  follow(snapshotIndex: LogIndex): void {
    if (snapshotIndex !== this.#snapshotIndex) this.confirm();
    this.#snapshotIndex = snapshotIndex;
  }

  /** Must be called when there was nothing that the latest snapshot lacks. */
  confirm(): void {
    this.atMs = Date.now();
  }
}
