/**
 * Creates, opens and closes a node's data folder. It contains the identity file `node.json` and the folder `raft-log`,
 * with the log segments and the snapshot database. disk-store.ts manages the contents of `raft-log`, and
 * verify-folder.ts checks the folder of a stopped node.
 */

import { randomBytes } from 'node:crypto';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { LetoError } from '../../core/base/index.ts';
import { checkLoginKept, type LoginChoice } from '../../core/control/index.ts';
import { type AddressesById, beforeLog, nodeId, noTerm } from '../../core/raft/index.ts';
import {
  createFolder,
  deleteFile,
  deleteFolder,
  deleteFolderIfEmpty,
  isDiskFull,
  isFlushing,
  type Lock,
  renamePath,
  retryWhileHeld,
  syncFolder,
} from '../platform/index.ts';
import { dataDamaged, dataRemoved, dataUnwritable, toDataError } from './data-errors.ts';
import { DiskStore } from './disk-store.ts';
import { BlockingFile } from './files/blocking-file.ts';
import { exists } from './files/exists.ts';
import {
  checkOwner,
  type Identity,
  identityPath,
  readIdentity,
  writeIdentity,
} from './identity.ts';
import { databaseName, loadLevelDb } from './leveldb/database.ts';
import { lacksLog } from './leveldb/database-files.ts';
import { claimData, whileUnused } from './leveldb/database-lock.ts';
import { readLogin, recordLogin } from './login-record.ts';
import { inspectUnlocked } from './verify/inspect-store.ts';
import { nothingExpected } from './verify/verify-content.ts';

/** The location of a node's data, and its initial contents if it has to be created. */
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
  /** What the node will ask of its clients. Absent if the data is not opened to serve any. */
  readonly login?: LoginChoice;
}

const stagingPrefix = `${databaseName}.new-`;

/**
 * A node's open data folder. New data is created in this order, so that the next start can finish an interrupted
 * creation: 1. create the database under a temporary name and sync it, 2. move it into place, 3. write the first
 * configuration, 4. write the identity file, 5. start the node. A temporary cluster creates its database in place.
 *
 * A database with no identity file and no writes was never used, so its creation is resumed. A database with writes but
 * no identity file, or an identity file without a database, is rejected as damaged.
 *
 * Only the holder of the folder's lock (database-lock.ts) may modify it.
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
   * Opens a node's data folder and verifies all of it, or creates it.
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
      // An attempt that finds the disk full deletes this node's spare files, as do the other nodes on the same disk.
      const store = await retryWhileHeld(() => openStore(options), isDiskFull);
      return new DataFolder(options, store, claim);
    } catch (error) {
      await claim.release();
      throw error instanceof LetoError ? error : toDataError(options.folder, error);
    }
  }

  /**
   * Writes to an open file go on succeeding after it was deleted, but no later start would find them.
   * @throws {LetoError} LETO_DISK_FAILED if the folder, or a file that a start needs, is no longer in its place
   */
  checkInPlace(): void {
    const { folder } = this.#options;
    const location = join(folder, databaseName);
    const paths = [folder, identityPath(folder), join(location, 'CURRENT')];
    const removed = paths.find((path) => new BlockingFile(path, 'r').isRemoved);
    if (removed) throw dataRemoved(removed);
    this.store.checkInPlace();
    if (lacksLog(location)) throw dataRemoved(join(location, '*.log'));
  }

  get #isInPlace(): boolean {
    try {
      this.checkInPlace();
      return true;
    } catch {
      return false;
    }
  }

  /**
   * Saves the database's write count in node.json and closes the database. `keepsIdentity` skips the saving. Nothing is
   * written if the data is no longer in its place: our counts would make a restored copy look damaged.
   */
  async close({ keepsIdentity = false } = {}): Promise<void> {
    try {
      if (this.#isInPlace) await this.store.flush();
      if (!keepsIdentity && !this.store.hasFailed && this.#isInPlace)
        await updateIdentity(this.#options, this.store);
    } finally {
      await this.store.close().finally(() => this.#claim.release());
    }
  }
}

/**
 * Deletes the closed data of a node that never ran, and the folder too if it is then empty. The database is first
 * renamed to its staging name, because a half-deleted one would look damaged. An interruption thus leaves either
 * complete data (see `locationOf`) or a staged database, which the next start removes.
 * @throws {LetoError} LETO_DATA_LOCKED when another node has started in the folder
 */
export function deleteUnusedData(folder: string): Promise<void> {
  return whileUnused([folder], async () => {
    const identity = await readIdentity(folder);
    if (!identity) return;
    await renamePath(locationOf(folder, identity), stagingPath(folder, identity.storeId));
    syncFolder(folder);
    await deleteFile(identityPath(folder));
    syncFolder(folder);
    await removeStagedDatabases(folder);
    await deleteFolderIfEmpty(folder);
  });
}

/**
 * Reads the identity file in `folder`. Returns null if no node has ever run there.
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

/** Checks a folder that lacks node.json. Throws if its database has been used, which means that node.json was lost. */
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
  const { folder, login } = options;
  const identity = await readIdentity(folder);
  if (identity) checkOwner(folder, identity, options);
  if (identity && login) checkLoginKept(folder, readLogin(locationOf(folder, identity)), login);
  const store = identity ? await openUsedStore(folder, identity) : await openNewStore(options);
  try {
    if (!identity) await initializeStore(options, store);
    if (login) recordLogin(join(folder, databaseName), login.kind);
    await updateIdentity(options, store);
    return store;
  } catch (error) {
    await store.close();
    throw error;
  }
}

async function openUsedStore(folder: string, identity: Identity): Promise<DiskStore> {
  const location = join(folder, databaseName);
  if (locationOf(folder, identity) !== location) await moveIntoPlace(folder, identity.storeId);
  if (!exists(location)) throw databaseMissing(folder);
  return DiskStore.open(location, identity);
}

/** Opens the store of a folder without node.json, and first creates it, unless an interrupted start has done so. */
async function openNewStore({ folder, isNew }: DataOptions): Promise<DiskStore> {
  const location = join(folder, databaseName);
  if (!isNew) throw exists(location) ? identityMissing(folder) : databaseMissing(folder);
  if (exists(location)) await checkNeverServed(folder);
  else if (isFlushing()) await createDatabase(folder, async () => {});
  else return createTemporaryStore(location);
  return DiskStore.open(location, nothingExpected);
}

/** Temporary data is never opened again after a crash of the process, so its creation need not be atomic. */
async function createTemporaryStore(location: string): Promise<DiskStore> {
  await createFolder(location);
  try {
    return await DiskStore.createOpen(location, newStoreId());
  } catch (error) {
    await deleteFolder(location);
    throw error;
  }
}

function newStoreId(): string {
  return randomBytes(16).toString('hex');
}

/**
 * Creates the database under a temporary name and renames it, because LevelDB's creation is not atomic. `fill` may
 * write to it before the rename.
 */
export async function createDatabase(
  folder: string,
  fill: (staging: string) => Promise<void>,
): Promise<void> {
  const storeId = newStoreId();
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
  syncFolder(folder);
}

/** Returns the database's path, which is still the staging path if a restore was interrupted before its rename. */
export function locationOf(folder: string, { storeId }: Identity): string {
  const [location, staging] = [join(folder, databaseName), stagingPath(folder, storeId)];
  return !exists(location) && exists(staging) ? staging : location;
}

/** Writes the first cluster configuration to a new database. Also completes an interrupted first start. */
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
  await writeIdentity(folder, { clusterId, nodeId, storeId, writes: records, batches });
}
