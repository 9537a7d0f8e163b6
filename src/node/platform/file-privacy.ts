/** Finds out whether other users of this machine can read a file. */

import type { Stats } from 'node:fs';
import { isWindows } from './system.js';

/**
 * True when the file is known to be open to users other than its owner. On Windows it never is: access lists decide
 * there, Node cannot read them, and the mode that it reports is the same for private and public files.
 */
export function isOpenToOthers(
  file: Pick<Stats, 'mode' | 'uid' | 'nlink'>,
  ownUid = process.geteuid?.() ?? 0,
): boolean {
  // Nobody can open a file without a name. The pipes of macOS are such files, with mode 660.
  if (isWindows || file.nlink === 0) return false;
  // Root may lend a file to a service through its group, as Kubernetes mounts secrets.
  const isLent = file.uid === 0 && ownUid !== 0;
  return (file.mode & (isLent ? 0o037 : 0o077)) !== 0;
}
