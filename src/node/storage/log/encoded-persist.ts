/**
 * Raft's writes as they are sent to the disk thread, with the entries already encoded. Snapshot chunks are converted to
 * buffers only on the disk thread, because malloc retains freed memory for the thread that allocated it.
 */

import type { HardState, Persist, SnapshotPersist } from '../../../core/raft/index.ts';
import type { ByteWriter } from '../../codec/index.ts';
import { type EncodedSnapshotChunk, encodeSnapshotChunk } from '../snapshots/snapshot-chunk.ts';
import type { StoredClockMark } from './clock-mark-file.ts';
import { type EncodedRun, encodeRuns } from './encoded-run.ts';

/** One write that Raft asks for (term and vote, entries, snapshot chunks), with the entries already encoded. */
export interface EncodedPersist {
  readonly hardState: HardState | null;
  readonly runs: readonly EncodedRun[];
  readonly snapshot: SnapshotPersist | null;
  readonly clockMark?: StoredClockMark;
}

/** A write of snapshot chunks to disk, with each chunk encoded into its own buffer. */
export interface EncodedSnapshotPersist extends Omit<SnapshotPersist, 'chunks'> {
  readonly chunks: readonly EncodedSnapshotChunk[];
}

export function encodePersist(writer: ByteWriter, persist: Persist): EncodedPersist {
  const { hardState, entries, snapshot } = persist;
  return { hardState, runs: encodeRuns(writer, entries), snapshot };
}

export function encodeSnapshotPersist(persist: SnapshotPersist): EncodedSnapshotPersist {
  return { ...persist, chunks: persist.chunks.map(encodeSnapshotChunk) };
}
