/**
 * The two locks on a node's data. Our own lock on the folder, the claim, is taken first. LevelDB's lock on the file
 * LOCK additionally excludes other containers, which do not see the claim. It is a POSIX lock, which a process loses
 * when it closes any descriptor of the file, so only the holder of the claim may open LOCK, and no code may read or copy it.
 *
 * If a command such as `leto -verify` cannot test LevelDB's lock, it stops instead of assuming that the folder is free.
 */

import { mkdtemp, open, realpath, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { LetoError } from '../../../core/base/index.ts';
import {
  claimFolder,
  deleteAtExit,
  deleteFolder,
  isOpenInProcess,
  keepAtExit,
  type Lock,
  locksByOpening,
} from '../../platform/index.ts';
import { dataLocked, lockUnknown, toDataError } from '../data-errors.ts';
import { exists } from '../files/exists.ts';
import { databaseName, openDatabase } from './database.ts';

const lockName = 'LOCK';
const noLock: Lock = { release: async () => {} };

/**
 * Takes the exclusive lock on a node's existing data folder.
 * @throws {LetoError} LETO_DATA_LOCKED, or LETO_DATA_UNWRITABLE
 */
export async function claimData(folder: string): Promise<Lock> {
  const location = join(folder, databaseName);
  let claim: Lock | null = null;
  try {
    claim = await claimFolder(folder);
    // Where a sandbox forbids the claim, only LevelDB's lock is left, and a POSIX lock does not exclude its own process.
    if (claim && !isOpenInProcess(join(location, lockName))) return claim;
    throw dataLocked(location);
  } catch (error) {
    await claim?.release();
    throw toDataError(folder, error);
  }
}

/**
 * Takes LevelDB's lock without opening the database. The caller must hold the data folder's lock (`claimData`).
 * @throws {LetoError} LETO_DATA_LOCKED; LETO_DATA_UNWRITABLE or LETO_LEVELDB_MISSING when it cannot be tested
 */
export async function lockDatabase(location: string, scratchParent = tmpdir()): Promise<Lock> {
  const path = join(location, lockName);
  if (!exists(path)) return noLock;
  try {
    return await (locksByOpening ? keepOpen(path) : lockThroughLink(path, scratchParent));
  } catch (error) {
    const isBusy = (error as NodeJS.ErrnoException).code === 'EBUSY';
    throw isBusy ? dataLocked(location) : lockUnknown(location, error);
  }
}

/** On Windows, LevelDB locks the file by opening it exclusively, so any open handle keeps LevelDB out. */
async function keepOpen(path: string): Promise<Lock> {
  const handle = await open(path, 'r');
  return { release: () => handle.close() };
}

/**
 * Takes a POSIX lock on `path`. Node has no API for that, so we make LevelDB take the lock, by opening an empty
 * temporary database whose LOCK file is a symlink to `path`.
 */
async function lockThroughLink(path: string, scratchParent: string): Promise<Lock> {
  const scratchFolder = await mkdtemp(join(scratchParent, 'leto-lock-'));
  deleteAtExit(scratchFolder);
  const remove = async () => {
    await deleteFolder(scratchFolder);
    keepAtExit(scratchFolder);
  };
  try {
    await symlink(await realpath(path), join(scratchFolder, lockName));
    const database = await openDatabase(scratchFolder, { createIfMissing: true });
    return { release: () => database.close().finally(remove) };
  } catch (error) {
    await remove();
    throw error;
  }
}

/**
 * Locks a database that is about to be deleted. Locking needs a scratch folder, so if the system's temporary folder is
 * full or read-only, the database's own folder is used.
 */
function lockForDeletion(location: string): Promise<Lock> {
  return lockDatabase(location).catch((error: LetoError) => {
    if (error.code !== 'LETO_DATA_UNWRITABLE') throw error;
    return lockDatabase(location, location);
  });
}

/**
 * Runs `task` with all folders locked, so that no node can start in them. They may be empty or damaged.
 * @throws {LetoError} LETO_DATA_LOCKED if one is in use; the errors of `lockDatabase` if that cannot be determined
 */
export async function whileUnused(
  folders: readonly string[],
  task: () => Promise<void>,
): Promise<void> {
  await using locks = new AsyncDisposableStack();
  for (const folder of folders) {
    if (!exists(folder)) continue;
    locks.adopt(await claimData(folder), (claim) => claim.release());
    const lock = await lockForDeletion(join(folder, databaseName));
    // On Windows, release LevelDB's lock early: it is an open file, which would stop `task` from renaming the folder.
    if (locksByOpening) await lock.release();
    else locks.defer(() => lock.release());
  }
  await task();
}
