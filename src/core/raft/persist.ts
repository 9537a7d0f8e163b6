/**
 * One write to the disk, as data. `drainReady` asks for it (ready.ts), src/node/storage carries it out
 * as one atomic, synced batch (3.8), and `Raft.persisted` confirms it.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { Entry, HardState, LogBase, SnapshotChunk } from './types.ts';

/** The contents of one write. Parts that are null or empty leave the disk as it is. */
export interface Persist {
  readonly hardState: HardState | null;
  /** The entries to write. They replace every entry on the disk from the first of them on. */
  readonly entries: readonly Entry[];
  readonly snapshot: SnapshotPersist | null;
}

/** Chunks of the snapshot that is being written beside the current one (chapter 5). */
export interface SnapshotPersist {
  /** One or more consecutive chunks. Chunk 0 starts a new snapshot and discards an unfinished one. */
  readonly chunks: readonly SnapshotChunk[];
  /** Makes the new snapshot replace the old one. Set only with its last chunk, in a write that has no entries. */
  readonly install: SnapshotInstall | null;
  /** True for the node's own snapshot. The log holds all that it covers, so the disk may drop it and carry on. */
  readonly isOptional?: boolean;
}

/** Why a disk dropped an optional snapshot: it could not write it, or not without holding up the log. */
export type SnapshotDrop = 'failed' | 'busy';

export interface SnapshotInstall {
  readonly snapshot: LogBase;
  /** The new base of the log: entries up to its index are removed. */
  readonly base: LogBase;
  /** False for a snapshot received from the leader: the whole log is then removed, and `base` equals `snapshot`. */
  readonly keepsLog: boolean;
}
