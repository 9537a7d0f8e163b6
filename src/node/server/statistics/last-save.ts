/** Tracks the time of this node's last snapshot for LASTSAVE and INFO. Later writes are still durable, in the log. */

import { beforeLog, type LogIndex } from '../../../core/raft/index.ts';

export class LastSave {
  #snapshotIndex: LogIndex = beforeLog;
  /** Unix time in ms. Until the first snapshot it is the node's start time, as in Redis. */
  atMs = Date.now();

  /** Sets the last save time to now if `snapshotIndex` has changed. */
  follow(snapshotIndex: LogIndex): void {
    if (snapshotIndex !== this.#snapshotIndex) this.confirm();
    this.#snapshotIndex = snapshotIndex;
  }

  /** Records a save now. Also call this when SAVE finds the latest snapshot already up to date. */
  confirm(): void {
    this.atMs = Date.now();
  }
}
