/** Creates folders, and fsyncs them so that their directory entries survive a power loss. */

import { existsSync, fsync, statSync } from 'node:fs';
import { mkdir, open } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { promisify } from 'node:util';
import { checkPathNames } from './special-paths.js';
import { codeOf, isWindows } from './system.js';

/** The mode that makes new folders private to this user. On Windows they inherit the parent's permissions instead. */
const folderMode = 0o700;

/**
 * Errors to ignore when syncing a folder, because they do not mean that a write was lost: a write-only folder cannot be
 * opened, and some file systems, such as the shared folders of virtual machines, cannot sync folders.
 */
const cannotSyncCodes = ['EACCES', 'EINVAL', 'ENOTSUP'];

/**
 * Creates a folder that only this user may enter, and any missing parents. Resolves to false if it already exists.
 * With `isDurable`, the new folders survive a power loss.
 * @throws the error of the system when it cannot be created
 */
export async function createFolder(folder: string, { isDurable = false } = {}): Promise<boolean> {
  const path = resolve(folder);
  const parent = dirname(path);
  checkPathNames(path);
  // Recurse by hand: Node's recursive mkdir never returns where folders cannot be created, as in /proc. `parent !==
  // path` ends the recursion at a missing Windows drive, which is its own parent.
  if (parent !== path && !existsSync(parent)) await createFolder(parent, { isDurable });
  try {
    await mkdir(path, { mode: folderMode });
  } catch (error) {
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) return false;
    throw error;
  }
  if (isDurable) await syncFolder(parent);
  return true;
}

/** Makes the creation, renaming or deletion of a file in `folder` durable. Windows cannot sync a folder. */
export async function syncFolder(folder: string): Promise<void> {
  if (isWindows) return;
  try {
    const handle = await open(folder, 'r');
    // Under Yarn's Plug'n'Play a file handle has no `sync` method.
    await promisify(fsync)(handle.fd).finally(() => handle.close());
  } catch (error) {
    if (!cannotSyncCodes.includes(codeOf(error))) throw error;
  }
}
