/**
 * The data folder of one node: the folder `raft-log`, which holds the segments of the log and the
 * database of snapshots, and, beside it, the identity `node.json`. This module creates, opens and
 * closes the two together. What `raft-log` holds is up to disk-store.ts; a
 * check of a folder whose node is not running is in verify-folder.ts.
 */

import { randomBytes } from 'node:crypto';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { LetoError } from '../../core/base/index.js';
import { type AddressesById, beforeLog, nodeId, noTerm } from '../../core/raft/index.js';
import {
  createFolder,
  deleteFile,
  deleteFolder,
  deleteFolderIfEmpty,
  type Lock,
  renamePath,
  syncFolder,
} from '../platform/index.js';
import { dataDamaged, dataUnwritable, toDataError } from './data-errors.js';
import { DiskStore } from './disk-store.js';
import { exists } from './files/exists.js';
import {
  checkOwner,
  type Identity,
  identityPath,
  readIdentity,
  writeIdentity,
} from './identity.js';
import { databaseName, loadLevelDb } from './leveldb/database.js';
import { claimData, whileUnused } from './leveldb/database-lock.js';
import { storeMarkOf } from './log/log-record.js';
import { readSynced } from './log/synced-mark.js';
import { inspectUnlocked } from './verify/inspect-store.js';
import { nothingExpected } from './verify/verify-content.js';

/** The place of a node's data, and the contents to create it with when there is none yet. */
export interface DataOptions {
  readonly folder: string;
  readonly clusterId: string;
  readonly nodeId: string;
  /** The voters of the first configuration; ignored when the data exists already. */
  readonly voters: readonly string[];
  /** The addresses in the first configuration, where the members listen for their peers. */
  readonly addresses?: AddressesById;
  /** True when this node has never had data; otherwise an empty folder counts as damage. */
  readonly isNew: boolean;
}

const stagingPrefix = `${databaseName}.new-`;

/**
 * The open data of one node. New data is created in this order, so that the next start can finish
 * what an interruption leaves:
 * 1. create the database under a temporary name and sync it, 2. move it into place, 3. write the
 * first configuration into it, 4. write the identity, 5. serve the node.
 * A database without an identity that has taken no write was never served: its creation is
 * finished. A database with writes but no identity, and an identity without a database, have lost
 * a part: both are refused.
 *
 * Only the owner of the folder (database-lock.ts) changes anything in it.
 */
export class DataFolder {
  readonly store: DiskStore;
  readonly #options: DataOptions;
  readonly #claim: Lock;

  private constructor(options: DataOptions, store: DiskStore, claim: Lock) {
    this.#options = options;
    this.#claim = claim;
    this.store = store;
  }

  /**
   * Opens the data and verifies all of it, or creates it.
   * @throws {LetoError} LETO_DATA_DAMAGED, _FOREIGN, _LOCKED or _UNWRITABLE; LETO_LEVELDB_MISSING
   */
  static async open(options: DataOptions): Promise<DataFolder> {
    await loadLevelDb(options.folder);
    if (!options.isNew && !exists(options.folder)) throw databaseMissing(options.folder);
    try {
      await createFolder(options.folder, { isDurable: true });
    } catch (error) {
      throw dataUnwritable(options.folder, error);
    }
    const claim = await claimData(options.folder);
    try {
      return new DataFolder(options, await openStore(options), claim);
    } catch (error) {
      await claim.release();
      throw error instanceof LetoError ? error : toDataError(options.folder, error);
    }
  }

  /** Closes the database, after recording its number of writes in the identity, unless it `keepsIdentity`. */
  async close({ keepsIdentity = false } = {}): Promise<void> {
    try {
      await this.store.flush();
      if (!keepsIdentity && !this.store.hasFailed) await updateIdentity(this.#options, this.store);
    } finally {
      await this.store.close().finally(() => this.#claim.release());
    }
  }
}

/**
 * Deletes the closed data of a node that never ran, and the folder too if nothing else is in it. An
 * interruption leaves the whole data, as `locationOf` finds it, or only a staged database, which the
 * next start removes. A database that is half deleted in its place would count as damage.
 * @throws {LetoError} LETO_DATA_LOCKED when another node has started there since
 */
export function deleteUnusedData(folder: string): Promise<void> {
  return whileUnused([folder], async () => {
    const identity = await readIdentity(folder);
    if (!identity) return;
    await renamePath(locationOf(folder, identity), stagingPath(folder, identity.storeId));
    await syncFolder(folder);
    await deleteFile(identityPath(folder));
    await syncFolder(folder);
    await removeStagedDatabases(folder);
    await deleteFolderIfEmpty(folder);
  });
}

/**
 * Reads the identity of the data in `folder`. Returns null when no node has been served there.
 * @throws {LetoError} LETO_DATA_DAMAGED, _FOREIGN, _LOCKED or _UNWRITABLE
 */
export async function readOwner(folder: string): Promise<Identity | null> {
  const identity = await readIdentity(folder);
  if (identity || !exists(join(folder, databaseName))) return identity;
  const claim = await claimData(folder);
  await checkNeverServed(folder).finally(() => claim.release());
  return null;
}

/** True when a node has stored anything in `folder`, intact or not. */
export function holdsNodeData(folder: string): boolean {
  return [identityPath(folder), join(folder, databaseName)].some(exists);
}

/** Checks a database that has no identity. */
async function checkNeverServed(folder: string): Promise<void> {
  const { old, content } = await inspectUnlocked(join(folder, databaseName), nothingExpected);
  const writes = old ? old.meta.writes : content.log.end.number + content.meta.batches;
  if (writes > 0) throw identityMissing(folder);
}

export function identityMissing(folder: string): LetoError {
  return dataDamaged(identityPath(folder), 'it is missing, although the database has been in use');
}

export function databaseMissing(folder: string): LetoError {
  return dataDamaged(folder, `its database ${databaseName} is missing`);
}

async function openStore(options: DataOptions): Promise<DiskStore> {
  const { folder } = options;
  const location = join(folder, databaseName);
  const identity = await readIdentity(folder);
  if (identity) checkOwner(folder, identity, options);
  if (identity && locationOf(folder, identity) !== location)
    await moveIntoPlace(folder, identity.storeId);
  if (!exists(location)) {
    if (identity || !options.isNew) throw databaseMissing(folder);
    await createDatabase(folder, async () => {});
  } else if (!identity) {
    if (!options.isNew) throw identityMissing(folder);
    await checkNeverServed(folder);
  }
  const store = await DiskStore.open(location, identity ?? nothingExpected);
  try {
    if (!identity) await initializeStore(options, store);
    await updateIdentity(options, store);
    return store;
  } catch (error) {
    await store.close();
    throw error;
  }
}

/**
 * Creates the database elsewhere and moves it: LevelDB does not create one atomically. `fill` may write
 * to it before it is moved.
 */
export async function createDatabase(
  folder: string,
  fill: (staging: string) => Promise<void>,
): Promise<void> {
  const storeId = randomBytes(16).toString('hex');
  const staging = stagingPath(folder, storeId);
  await createFolder(staging);
  await DiskStore.create(staging, storeId);
  await fill(staging);
  await moveIntoPlace(folder, storeId);
}

function stagingPath(folder: string, storeId: string): string {
  return join(folder, `${stagingPrefix}${storeId}`);
}

async function moveIntoPlace(folder: string, storeId: string): Promise<void> {
  await renamePath(stagingPath(folder, storeId), join(folder, databaseName));
  await syncFolder(folder);
}

/** Returns where the database of an identity is. A restore may have been interrupted just before it moved it. */
export function locationOf(folder: string, { storeId }: Identity): string {
  const [location, staging] = [join(folder, databaseName), stagingPath(folder, storeId)];
  return !exists(location) && exists(staging) ? staging : location;
}

/** Finishes the creation of the data, which an earlier start may have begun. */
async function initializeStore(options: DataOptions, store: DiskStore): Promise<void> {
  const { folder } = options;
  if (store.records + store.batches > 0) throw identityMissing(folder);
  const members = { voters: options.voters.map(nodeId), learners: [] };
  const { addresses } = options;
  const configuration = addresses ? { ...members, addresses } : members;
  await store.initialize({ index: beforeLog, term: noTerm, configuration });
  await removeStagedDatabases(folder);
}

/** Removes what an interrupted `createDatabase` has left. */
export async function removeStagedDatabases(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    if (name.startsWith(stagingPrefix)) await deleteFolder(join(folder, name));
  }
}

async function updateIdentity(
  options: DataOptions,
  { storeId, records, batches }: DiskStore,
): Promise<void> {
  const { folder, clusterId, nodeId } = options;
  // A node that was killed has not reported its last records, but has marked them.
  const marked = await readSynced(join(folder, databaseName), storeMarkOf(storeId));
  const writes = Math.max(records, marked.records);
  await writeIdentity(folder, { clusterId, nodeId, storeId, writes, batches });
}
