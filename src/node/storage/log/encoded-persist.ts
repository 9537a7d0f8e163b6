/**
 * Raft's writes in the form in which they cross to the disk thread: entries as encoded runs. The chunks of a snapshot
 * become buffers only there, because the C library keeps the memory of freed buffers for the thread that made them.
 */

import type {
  HardState,
  Persist,
  SnapshotInstall,
  SnapshotPersist,
} from '../../../core/raft/index.js';
import type { ByteWriter } from '../../codec/index.js';
import { type EncodedSnapshotChunk, encodeSnapshotChunk } from '../snapshots/snapshot-chunk.js';
import { type EncodedRun, encodeRuns } from './encoded-run.js';

/** A `Persist` in its binary form. */
export interface EncodedPersist {
  readonly hardState: HardState | null;
  readonly runs: readonly EncodedRun[];
  readonly snapshot: SnapshotPersist | null;
}

/** A `SnapshotPersist` whose chunks are in buffers of their own. */
export interface EncodedSnapshotPersist {
  readonly chunks: readonly EncodedSnapshotChunk[];
  readonly install: SnapshotInstall | null;
}

export function encodePersist(writer: ByteWriter, persist: Persist): EncodedPersist {
  const { hardState, entries, snapshot } = persist;
  return { hardState, runs: encodeRuns(writer, entries), snapshot };
}

export function encodeSnapshotPersist(persist: SnapshotPersist): EncodedSnapshotPersist {
  return { chunks: persist.chunks.map(encodeSnapshotChunk), install: persist.install };
}
