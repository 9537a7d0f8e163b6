/**
 * Read-only access to a stopped node's data folder, after the same checks as at startup (data-folder.ts). Used by
 * verify-folder.ts and visit-state.ts.
 */

import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LetoError } from '../../../core/base/index.ts';
import type { Entry } from '../../../core/raft/index.ts';
import { deleteAtExit, deleteFolder, keepAtExit } from '../../platform/index.ts';
import { toDataError } from '../data-errors.ts';
import { databaseMissing, identityMissing, locationOf } from '../data-folder.ts';
import { exists } from '../files/exists.ts';
import { type Identity, identityPath, readIdentity } from '../identity.ts';
import { type DatabaseRecord, databaseName, metaKey } from '../leveldb/database.ts';
import { claimData, lockDatabase } from '../leveldb/database-lock.ts';
import type { MetaRecord } from '../leveldb/meta-record.ts';
import { convertLog } from '../leveldb/upgrade.ts';
import { decodeRuns } from '../log/encoded-run.ts';
import type { StoredLog } from '../log/read-segments.ts';
import type { Run } from '../log/run-list.ts';
import { SegmentFile, segmentsName } from '../log/segment-file.ts';
import { inspectStore } from './inspect-store.ts';
import { verifyContent } from './verify-content.ts';

export interface StoredFolder {
  readonly identity: Identity;
  readonly meta: MetaRecord;
  readonly log: StoredLog;
  /** The records of the database, in the order of their keys. */
  readonly records: readonly DatabaseRecord[];
  /** The database folder, which also holds the files of large snapshots. */
  readonly location: string;
  /** The folder with the segments of the log. */
  readonly segments: string;
}

/**
 * Calls `read` with the contents of `folder`, and resolves with its result. Files are read in place, except that a
 * version 1 log is first converted into a temporary folder. The folder is locked throughout, so no node can start in
 * it.
 * @throws {LetoError} LETO_DATA_DAMAGED, _FOREIGN, _LOCKED or _UNWRITABLE; LETO_NODE_STATE when the folder holds no
 * data
 */
export async function readFolder<T>(
  folder: string,
  read: (stored: StoredFolder) => Promise<T>,
): Promise<T> {
  const location = join(folder, databaseName);
  if (!exists(location) && !exists(identityPath(folder))) throw noData(folder);
  await using locks = new AsyncDisposableStack();
  locks.adopt(await claimData(folder), (claim) => claim.release());
  locks.adopt(await lockDatabase(location), (lock) => lock.release());
  return await wrapReadErrors(location, () => readLocked(folder, read));
}

/** Yields the log entries stored at each disk location in `runs`, omitting entries that were later overwritten. */
export function* entriesOfRuns(folder: string, runs: Iterable<Run>): Generator<Entry[]> {
  let file = null as SegmentFile | null;
  try {
    for (const { segment, position, length, lastIndex } of runs) {
      if (file?.number !== segment) {
        file?.close();
        file = new SegmentFile(folder, segment, 'r');
      }
      const bytes = new Uint8Array(length);
      file.read(bytes, position);
      yield decodeRuns(bytes).filter(({ index }) => index <= lastIndex);
    }
  } finally {
    file?.close();
  }
}

async function wrapReadErrors<T>(location: string, read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    throw toDataError(location, error);
  }
}

async function readLocked<T>(
  folder: string,
  read: (stored: StoredFolder) => Promise<T>,
): Promise<T> {
  const identity = await readIdentity(folder);
  if (!identity) throw identityMissing(folder);
  const location = locationOf(folder, identity);
  if (!exists(location)) throw databaseMissing(folder);
  const { database, old, content } = await inspectStore(location, identity);
  const stored = { identity, location, records: database.records };
  if (content) return read({ ...stored, ...content, segments: join(location, segmentsName) });
  const scratchFolder = await mkdtemp(join(tmpdir(), 'leto-verify-'));
  deleteAtExit(scratchFolder);
  try {
    const records = [[metaKey, await convertLog(old, scratchFolder)] as const, ...old.chunks];
    const converted = await verifyContent(scratchFolder, { ...database, records }, identity);
    const segments = join(scratchFolder, segmentsName);
    return await read({ ...stored, ...converted, records, segments });
  } finally {
    await deleteFolder(scratchFolder);
    keepAtExit(scratchFolder);
  }
}

function noData(folder: string): LetoError {
  return new LetoError(
    'LETO_NODE_STATE',
    `there is no data in ${folder}; pass the -raftdir of a node`,
  );
}
