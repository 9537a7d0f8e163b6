/** Files and folders that must not outlive the process, such as temporary data or a backup that is half written. */

import { lstatSync, readdirSync, rmdirSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';

/** Deletion is retried, because another thread may add a file to a folder while the folder is being deleted. */
const triesMax = 3;

const paths = new Set<string>();

export function deleteAtExit(path: string): void {
  if (paths.size === 0) process.on('exit', deleteAll);
  paths.add(path);
}

/** Cancels `deleteAtExit`, for a path that should stay or has already been deleted. */
export function keepAtExit(path: string): void {
  paths.delete(path);
  if (paths.size === 0) process.off('exit', deleteAll);
}

function deleteAll(): void {
  for (const path of paths) {
    for (let tries = 0; tries < triesMax; tries += 1) if (deleteWhatIsFree(path)) break;
  }
}

/**
 * Deletes as much under `path` as possible, without following links. Returns true when everything is gone.
 *
 * Other threads still run at exit. On Windows the files that LevelDB has open cannot be deleted, and waiting would not
 * help, so they are skipped and the large files next to them are still deleted.
 */
function deleteWhatIsFree(path: string): boolean {
  try {
    if (lstatSync(path).isDirectory()) {
      for (const name of readdirSync(path)) deleteWhatIsFree(join(path, name));
      rmdirSync(path);
    } else {
      unlinkSync(path);
    }
    return true;
  } catch {
    return false;
  }
}
