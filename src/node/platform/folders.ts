/** Creates private folders. */

import { existsSync, statSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { syncFolderInPool } from './flush.ts';
import { checkPathNames } from './special-paths.ts';

/** The mode that makes new folders private to this user. On Windows they inherit the parent's permissions instead. */
const folderMode = 0o700;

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
  if (isDurable) await syncFolderInPool(parent);
  return true;
}
