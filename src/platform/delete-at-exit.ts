/** Files and folders that must not outlive the process, such as temporary data or a backup that is half written. */

import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';

const paths = new Set<string>();

export function deleteAtExit(path: string): void {
  if (paths.size === 0) process.on('exit', deleteAll);
  paths.add(path);
}

/** Takes `deleteAtExit` back, because the file stays or has already been deleted. */
export function keepAtExit(path: string): void {
  paths.delete(path);
  if (paths.size === 0) process.off('exit', deleteAll);
}

function deleteAll(): void {
  for (const path of paths) deleteWhatIsFree(path);
}

/**
 * Other threads still run at exit. On Windows the files that LevelDB has open cannot be deleted, and waiting would not
 * free them. They must not keep the large files beside them.
 */
function deleteWhatIsFree(path: string, isFolder = true): void {
  if (tryToDelete(path) || !isFolder) return;
  try {
    for (const entry of readdirSync(path, { withFileTypes: true }))
      deleteWhatIsFree(join(path, entry.name), entry.isDirectory());
  } catch {
    return;
  }
  // A thread may have added a file during the first try.
  tryToDelete(path);
}

function tryToDelete(path: string): boolean {
  try {
    rmSync(path, { recursive: true, force: true });
    return true;
  } catch {
    return false;
  }
}
