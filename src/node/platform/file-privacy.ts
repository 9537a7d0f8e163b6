/** Finds out whether other users of this machine can read a file, and keeps them from it. */

import { chmodSync, lstatSync, readdirSync, type Stats } from 'node:fs';
import { join } from 'node:path';
import { isWindows } from './system.ts';

/** The mode of every file that can hold users' data. */
export const privateMode = 0o600;
const othersBits = 0o077;

/**
 * Makes all files private that this process and its children create from now on. LevelDB and Redis take no mode. Only
 * for a process of our own: the library must leave the umask to its caller.
 */
export function createOnlyPrivateFiles(): void {
  process.umask(othersBits);
}

/**
 * Closes a folder of ours, and the files in it, to other users. Failures are ignored, because data must also open
 * where modes cannot be set: on FAT, on a read-only volume, or if another user owns it.
 */
export function makePrivate(folder: string): void {
  if (isWindows) return;
  try {
    for (const name of ['.', ...readdirSync(folder)]) {
      const stats = lstatSync(join(folder, name), { throwIfNoEntry: false });
      if (stats && !stats.isSymbolicLink() && stats.mode & othersBits)
        chmodSync(join(folder, name), stats.mode & ~othersBits);
    }
  } catch {}
}

/**
 * True when the file is known to be accessible to users other than its owner. Always false on Windows, where Node
 * cannot read the ACLs and reports the same mode for private and public files.
 */
export function isOpenToOthers(
  file: Pick<Stats, 'mode' | 'uid' | 'nlink'>,
  ownUid = process.geteuid?.() ?? 0,
): boolean {
  // A file with no directory entry cannot be opened by others. This covers pipes on macOS, which have mode 660.
  if (isWindows || file.nlink === 0) return false;
  // Allow group read access to a file owned by root, which is how Kubernetes mounts secrets for a service.
  const isLent = file.uid === 0 && ownUid !== 0;
  return (file.mode & (isLent ? 0o037 : othersBits)) !== 0;
}
