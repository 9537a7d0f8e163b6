/**
 * Reads the replicated state from the data folder of a node that is down, for a backup or a check: the snapshot,
 * and the log after it. What they mean is up to the visitor.
 */

import type { ByteString } from '../base/index.js';
import { toByteString } from '../codec/index.js';
import { beforeLog, type Entry, type LogIndex, type Term } from '../raft/index.js';
import { readChunkFile } from './chunk-files.js';
import { chunkKey } from './database.js';
import { entriesOfRuns, readFolder, type StoredFolder } from './read-folder.js';

export interface StateVisitor {
  /** Takes the next chunk of the snapshot. */
  takeChunk(data: ByteString, isLast: boolean): void;
  /** Takes the next entry after the snapshot. */
  takeEntry(entry: Entry): void;
}

/** The end of the log. */
interface LogEnd {
  readonly index: LogIndex;
  readonly term: Term;
}

/**
 * Passes all chunks and then all entries to the visitor, and changes no byte of the folder. The last
 * entries may not be committed, since no single node knows that.
 * @throws {LetoError} as `readFolder` does
 */
export function visitState(folder: string, visitor: StateVisitor): Promise<LogEnd> {
  return readFolder(folder, (stored) => visitStored(stored, visitor));
}

/** Visits a folder that is being read already. */
export async function visitStored(stored: StoredFolder, visitor: StateVisitor): Promise<LogEnd> {
  await visitSnapshot(stored, visitor);
  return visitLog(stored, visitor);
}

async function visitSnapshot({ meta, database, location }: StoredFolder, visitor: StateVisitor) {
  const { slot, chunkCount } = meta.snapshot;
  let number = 0;
  const visit = (chunk: Uint8Array) => {
    number += 1;
    visitor.takeChunk(toByteString(chunk), number === chunkCount);
  };
  const range = { gte: chunkKey({ slot, number }), lt: chunkKey({ slot, number: chunkCount }) };
  for await (const chunk of database.values(range)) visit(chunk);
  for await (const { bytes } of readChunkFile(location, slot, chunkCount - number)) visit(bytes);
}

function visitLog({ meta, log, segments }: StoredFolder, visitor: StateVisitor): LogEnd {
  let { index, term }: LogEnd = meta.snapshot.lastIncluded;
  for (const entries of entriesOfRuns(segments, log.runs.runsFrom(beforeLog))) {
    for (const entry of entries) {
      if (entry.index <= index) continue;
      visitor.takeEntry(entry);
      ({ index, term } = entry);
    }
  }
  return { index, term };
}
