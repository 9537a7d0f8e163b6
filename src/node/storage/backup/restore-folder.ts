/** Creates the data folder of a node from a backup, as if a leader had sent it that snapshot. */

import { join } from 'node:path';
import { LetoError } from '../../../core/base/index.ts';
import {
  beforeLog,
  type Configuration,
  type LogBase,
  nodeId,
  noTerm,
  type SnapshotChunk,
} from '../../../core/raft/index.ts';
import { createFolder, deleteFile, syncFolder } from '../../platform/index.ts';
import { dataUnwritable, toDataError } from '../data-errors.ts';
import { createDatabase, type DataOptions, removeStagedDatabases } from '../data-folder.ts';
import { DiskStore } from '../disk-store.ts';
import { exists } from '../files/exists.ts';
import { identityPath, writeIdentity } from '../identity.ts';
import { databaseName, loadLevelDb } from '../leveldb/database.ts';
import { claimData } from '../leveldb/database-lock.ts';
import { noClockId } from '../log/clock-mark-file.ts';
import { recordLogin } from '../login-record.ts';
import type { BackupReader } from './backup-reader.ts';

/** The number of chunks, about 100 KB each, that go into one write. */
const chunksPerWriteMax = 16;

/**
 * Creates the data of one node of a new cluster, whose members are `voters`. All of them must begin
 * with the same backup, or without data. `logTimeMs` is that of the backup's state.
 * @throws {LetoError} LETO_DATA_UNWRITABLE, also when the folder holds data; LETO_DATA_LOCKED; LETO_DATA_DAMAGED when the
 * backup is damaged, and then the folder holds no data
 */
export async function restoreFolder(
  options: Omit<DataOptions, 'isNew'>,
  backup: BackupReader,
  logTimeMs: number,
): Promise<void> {
  const { folder } = options;
  checkEmpty(folder);
  await loadLevelDb(folder);
  await createFolder(folder, { isDurable: true }).catch((error) => {
    throw dataUnwritable(folder, error);
  });
  const claim = await claimData(folder);
  await restoreClaimed(options, backup, logTimeMs).finally(() => claim.release());
}

function checkEmpty(folder: string): void {
  if (exists(join(folder, databaseName)) || exists(identityPath(folder))) throw folderInUse(folder);
}

async function restoreClaimed(
  options: Omit<DataOptions, 'isNew'>,
  backup: BackupReader,
  logTimeMs: number,
): Promise<void> {
  const { folder, clusterId, nodeId: id } = options;
  // Check again under the lock: another process may have created data since the first check.
  checkEmpty(folder);
  try {
    // Remove any partial data left by an interrupted restore.
    await removeStagedDatabases(folder);
    await createDatabase(folder, async (staging) => {
      const counts = await fillStore(staging, options, backup, logTimeMs);
      recordLogin(staging, backup.header.login ?? null);
      syncFolder(folder);
      // Write the node's identity file before moving the database into place. Otherwise a crash in between would leave
      // data without that file, which startup treats as damaged.
      await writeIdentity(folder, { clusterId, nodeId: id, ...counts });
    });
  } catch (error) {
    if (!exists(join(folder, databaseName)))
      await deleteFile(identityPath(folder))
        .then(() => removeStagedDatabases(folder))
        .catch(() => {});
    throw error instanceof LetoError ? error : toDataError(folder, error);
  }
}

type Members = Pick<DataOptions, 'voters' | 'addresses'>;

async function fillStore(
  staging: string,
  members: Members,
  backup: BackupReader,
  logTimeMs: number,
) {
  const store = await DiskStore.open(staging);
  try {
    const configuration = toConfiguration(members);
    await store.initialize({ index: beforeLog, term: noTerm, configuration });
    await writeSnapshot(store, { ...backup.header, configuration }, backup.chunks());
    const { term: lastTerm, takenAt } = backup.header;
    const dateMs = Date.parse(takenAt);
    store.writeClockMark({ lastTerm, logTimeMs, dateMs, nowMs: 0, clockId: noClockId });
    return { storeId: store.storeId, writes: store.records, batches: store.batches };
  } finally {
    await store.close();
  }
}

function toConfiguration({ voters, addresses }: Members): Configuration {
  const members = { voters: voters.map(nodeId), learners: [] };
  return addresses ? { ...members, addresses } : members;
}

async function writeSnapshot(
  store: DiskStore,
  { index, term, configuration }: LogBase,
  chunks: AsyncIterable<SnapshotChunk>,
): Promise<void> {
  const snapshot = { index, term, configuration };
  const hardState = { currentTerm: term, votedFor: null };
  let batch: SnapshotChunk[] = [];
  for await (const chunk of chunks) {
    batch.push(chunk);
    if (batch.length < chunksPerWriteMax && !chunk.isLast) continue;
    const install = chunk.isLast ? { snapshot, base: snapshot, keepsLog: false } : null;
    await store.persist({ hardState, entries: [], snapshot: { chunks: batch, install } });
    batch = [];
  }
}

function folderInUse(folder: string): LetoError {
  return new LetoError(
    'LETO_DATA_UNWRITABLE',
    `${folder} holds data already, and a restore replaces none; choose another folder, or start ` +
      'the node without restoring',
  );
}
