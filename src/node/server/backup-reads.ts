/** Reads the current snapshot for backups. Concurrent reads are limited, because replication needs the disk too. */

import type { LogIndex, SnapshotChunk } from '../../core/raft/index.ts';

const readsMax = 4;

/**
 * Reads a chunk. Resolves to null if the current snapshot does not end at `snapshotIndex`, or has no such chunk.
 * Rejects on a disk failure, which stops the node.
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

  /** Reads a snapshot chunk and passes it to `onRead`. On a disk failure the node stops, and `onRead` is not called. */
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
