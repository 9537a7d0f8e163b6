/** Finds out whether other users of this machine can read a file. */

import type { Stats } from 'node:fs';
import { isWindows } from './system.ts';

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
  return (file.mode & (isLent ? 0o037 : 0o077)) !== 0;
}
