/** Reads the snapshot in force for backups, a few chunks at a time, since peers need the disk too. */

import type { LogIndex, SnapshotChunk } from '../../../core/raft/index.js';

const readsMax = 4;

/**
 * Reads a chunk. Resolves with null when the snapshot in force does not end at `snapshotIndex`, or has
 * no chunk of this number. Rejects when the disk has failed, which ends the node.
 */
export type ReadSnapshotChunk = (
  snapshotIndex: LogIndex,
  number: number,
) => Promise<SnapshotChunk | null>;

export class BackupReads {
  readonly #read: ReadSnapshotChunk;
  #count = 0;

  constructor(read: ReadSnapshotChunk) {
    this.#read = read;
  }

  get isFull(): boolean {
    return this.#count >= readsMax;
  }

  /** Calls back with the chunk; never when the disk fails, because the node ends then. */
  read(
    snapshotIndex: LogIndex,
    number: number,
    onRead: (chunk: SnapshotChunk | null) => void,
  ): void {
    this.#count += 1;
    const finish = (chunk: SnapshotChunk | null) => {
      this.#count -= 1;
      onRead(chunk);
    };
    this.#read(snapshotIndex, number).then(finish, () => {});
  }
}
