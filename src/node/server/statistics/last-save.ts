/** The time of this node's last snapshot, for LASTSAVE and INFO. Writes are durable without a snapshot. */

import { beforeLog, type LogIndex } from '../../../core/raft/index.js';

export class LastSave {
  #snapshotIndex: LogIndex = beforeLog;
  /** Unix time in ms. Until the first snapshot it is the node's start time, as in Redis. */
  atMs = Date.now();

  /** Updates the time if there is a new snapshot. Call after the replica has processed each batch of inputs. */
  follow(snapshotIndex: LogIndex): void {
    if (snapshotIndex !== this.#snapshotIndex) this.confirm();
    this.#snapshotIndex = snapshotIndex;
  }

  /** Records a save now. Also call this when SAVE finds the latest snapshot already up to date. */
  confirm(): void {
    this.atMs = Date.now();
  }
}
