/**
 * Gives the data folder of a node that is not running to a reader, after the checks of a starting node
 * (data-folder.ts), and changes no byte of it. Its readers are verify-folder.ts and visit-state.ts.
 */

import { existsSync } from 'node:fs';
import { copyFile, mkdir, mkdtemp, readdir, realpath, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LetoError } from '../base/index.js';
import type { Entry } from '../raft/index.js';
import { chunkFileNames } from './chunk-files.js';
import { dataDamaged, toDataError } from './data-errors.js';
import { checkStore, databaseName } from './data-folder.js';
import { type Database, openDatabase } from './database.js';
import { checkDatabaseFiles } from './database-files.js';
import { holdLock, lockName } from './database-lock.js';
import { decodeRuns } from './encoded-run.js';
import { type Identity, identityPath, readIdentity } from './identity.js';
import type { MetaRecord } from './meta-record.js';
import type { StoredLog } from './read-segments.js';
import type { Run } from './run-list.js';
import { SegmentFile, segmentsName } from './segment-file.js';
import { markFinished, markUnfinished } from './unfinished-files.js';
import { upgradeDatabase } from './upgrade.js';
import { verifyContent } from './verify-content.js';

/** The content of a sound data folder. */
export interface StoredFolder {
  readonly identity: Identity;
  readonly meta: MetaRecord;
  readonly log: StoredLog;
  readonly database: Database;
  /** The folder with the files of snapshots. */
  readonly location: string;
  /** The folder with the segments of the log. */
  readonly segments: string;
}

/**
 * Calls `read` with the content of `folder`, and resolves with what it returns. LevelDB repairs and
 * cleans up when it opens a database, so it opens a copy in the system's temporary folder. The copy
 * only links to the tables, which are never written again. The files of the log and of
 * large snapshots are read where they are; data of format version 1 has none, so the copy is upgraded.
 *
 * No node can start in the folder meanwhile, because the lock of the original is held.
 * @throws {LetoError} LETO_DATA_DAMAGED, _FOREIGN, _LOCKED or _UNWRITABLE; LETO_NODE_STATE when the
 * folder holds no data
 */
export async function readFolder<T>(
  folder: string,
  read: (stored: StoredFolder) => Promise<T>,
): Promise<T> {
  const location = join(folder, databaseName);
  if (!existsSync(location)) {
    if (!existsSync(identityPath(folder))) throw noData(folder);
    // A newer version may keep its data elsewhere, and says so in the identity.
    await wrapReadErrors(folder, () => readIdentity(folder));
    throw dataDamaged(folder, 'its database is missing');
  }
  const scratchFolder = await mkdtemp(join(tmpdir(), 'leto-verify-'));
  markUnfinished(scratchFolder);
  try {
    const lock = await wrapReadErrors(location, () =>
      holdLock(location, join(scratchFolder, 'lock')),
    );
    try {
      return await readLocked(folder, location, join(scratchFolder, 'copy'), read);
    } finally {
      await lock.close();
    }
  } finally {
    await rm(scratchFolder, { recursive: true });
    markFinished(scratchFolder);
  }
}

/** Yields the entries of each run, without those that later runs have replaced. */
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
  location: string,
  copyFolder: string,
  read: (stored: StoredFolder) => Promise<T>,
): Promise<T> {
  const identity = await readIdentity(folder);
  if (!identity) throw dataDamaged(identityPath(folder), 'it is missing');
  await checkDatabaseFiles(location);
  return wrapReadErrors(location, async () => {
    await copyDatabase(location, copyFolder);
    const database = await openDatabase(copyFolder, { createIfMissing: false });
    try {
      const isUpgraded = await upgradeDatabase(copyFolder, database);
      const place = isUpgraded ? copyFolder : location;
      const { meta, log } = await verifyContent(place, database);
      const { storeId, batches } = meta;
      checkStore(location, { storeId, records: log.end.number, batches }, identity);
      return await read({
        identity,
        meta,
        log,
        database,
        location,
        segments: join(place, segmentsName),
      });
    } finally {
      await database.close();
    }
  });
}

/** What is not copied: the log, large snapshots, LevelDB's own log output, and the lock, which is held. */
const excludedFiles = [segmentsName, ...chunkFileNames, lockName, 'LOG', 'LOG.old'];

async function copyDatabase(from: string, to: string): Promise<void> {
  await mkdir(to);
  for (const name of await readdir(from)) {
    if (excludedFiles.includes(name)) continue;
    const [source, copy] = [join(from, name), join(to, name)];
    if (name.endsWith('.ldb')) await symlink(await realpath(source), copy);
    else await copyFile(source, copy);
  }
}

function noData(folder: string): LetoError {
  return new LetoError(
    'LETO_NODE_STATE',
    `there is no data in ${folder}; pass the -raftdir of a node`,
  );
}
