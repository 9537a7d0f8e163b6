/**
 * Streams the snapshot and the subsequent log entries from a stopped node's data folder to a visitor, for a backup or a
 * check.
 */

import { type ByteString, LetoError } from '../../../core/base/index.ts';
import { beforeLog, type Entry, type LogIndex, type Term } from '../../../core/raft/index.ts';
import { toByteString } from '../../codec/index.ts';
import { chunkKey } from '../leveldb/database.ts';
import { readClockMark, type StoredClockMark } from '../log/clock-mark-file.ts';
import { readChunkFile } from '../snapshots/chunk-files.ts';
import { entriesOfRuns, readFolder, type StoredFolder } from './read-folder.ts';

export interface StateVisitor {
  /** Called with each chunk of the snapshot, in order. */
  takeChunk(data: ByteString, isLast: boolean): void;
  /** Called with each log entry after the snapshot, in order. */
  takeEntry(entry: Entry): void;
  /** Called first, if the folder has a clock mark. */
  takeClockMark?(mark: StoredClockMark): void;
}

interface LogEnd {
  readonly index: LogIndex;
  readonly term: Term;
}

/**
 * Passes all snapshot chunks and then all entries to the visitor, without modifying the folder. The last entries may be
 * uncommitted; one node's data cannot show that. Entries from `beforeIndex` on are skipped.
 * @throws {LetoError} as `readFolder` does, and LETO_BAD_OPTION when the folder lacks the state before that index
 */
export function visitState(
  folder: string,
  visitor: StateVisitor,
  beforeIndex?: number,
): Promise<LogEnd> {
  return readFolder(folder, (stored) => {
    if (beforeIndex !== undefined) checkBeforeIndex(folder, stored, beforeIndex);
    const mark = readClockMark(stored.location);
    if (mark) visitor.takeClockMark?.(mark);
    return visitStored(stored, visitor, beforeIndex);
  });
}

function checkBeforeIndex(folder: string, { meta, log }: StoredFolder, beforeIndex: number): void {
  const snapshotIndex = meta.snapshot.lastIncluded.index;
  const lastIndex = log.runs.lastIndex ?? snapshotIndex;
  // A backup must include the whole snapshot and at least entry 1, so `beforeIndex` must come after both.
  const indexMin = Math.max(snapshotIndex, 1) + 1;
  if (beforeIndex >= indexMin && beforeIndex <= lastIndex + 1) return;
  const reason =
    beforeIndex > lastIndex
      ? `its log ends at index ${lastIndex}`
      : beforeIndex <= snapshotIndex
        ? `its snapshot covers all entries up to index ${snapshotIndex}`
        : 'that is its first entry';
  const advice = lastIndex === 0 ? '' : `an index from ${indexMin} to ${lastIndex + 1}, or `;
  throw new LetoError(
    'LETO_BAD_OPTION',
    `${folder} has no state before index ${beforeIndex}: ${reason}; choose ${advice}another node`,
  );
}

/** Passes an opened data folder's snapshot chunks, then its log entries before `beforeIndex`, to the visitor. */
export async function visitStored(
  stored: StoredFolder,
  visitor: StateVisitor,
  beforeIndex = Number.POSITIVE_INFINITY,
): Promise<LogEnd> {
  await visitSnapshot(stored, visitor);
  return visitLog(stored, visitor, beforeIndex);
}

async function visitSnapshot({ meta, records, location }: StoredFolder, visitor: StateVisitor) {
  const { slot, chunkCount } = meta.snapshot;
  let number = 0;
  const visit = (chunk: Uint8Array) => {
    number += 1;
    visitor.takeChunk(toByteString(chunk), number === chunkCount);
  };
  for (const [key, chunk] of records)
    if (Buffer.compare(key, chunkKey({ slot, number })) === 0) visit(chunk);
  for await (const { bytes } of readChunkFile(location, slot, chunkCount - number)) visit(bytes);
}

function visitLog(
  { meta, log, segments }: StoredFolder,
  visitor: StateVisitor,
  beforeIndex: number,
): LogEnd {
  let { index, term }: LogEnd = meta.snapshot.lastIncluded;
  for (const entries of entriesOfRuns(segments, log.runs.runsFrom(beforeLog))) {
    for (const entry of entries) {
      if (entry.index <= index) continue;
      if (entry.index >= beforeIndex) return { index, term };
      visitor.takeEntry(entry);
      ({ index, term } = entry);
    }
  }
  return { index, term };
}
