/** Recognizes clutter: files such as .DS_Store that the system creates. A folder with only these counts as empty. */

import { readdir, rmdir, stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { deleteFile } from './held-files.ts';

/** The lowercase names of files and folders that operating systems create on their own. */
const clutterNames = new Set([
  // macOS
  '.ds_store',
  '.localized',
  'icon\r',
  '.appledouble',
  '.apdisk',
  '.documentrevisions-v100',
  '.fseventsd',
  '.metadata_never_index',
  '.spotlight-v100',
  '.temporaryitems',
  '.trashes',
  '.volumeicon.icns',
  // Windows
  'desktop.ini',
  'thumbs.db',
  'ehthumbs.db',
  '$recycle.bin',
  'system volume information',
  // Linux and file servers
  '.directory',
  'lost+found',
  '@eadir',
]);

/** Matches trash folders, and the `._name` files in which macOS stores attributes that the file system cannot. */
const clutterPattern = /^\._|^\.trash(-\d+)?$/;

export function isClutter(name: string): boolean {
  const lowerCase = name.toLowerCase();
  return clutterNames.has(lowerCase) || clutterPattern.test(lowerCase);
}

/** Lists a folder, leaving out system files such as .DS_Store. @throws the system error */
export async function listContent(folder: string): Promise<string[]> {
  return (await readdir(folder)).filter((name) => !isClutter(name));
}

/**
 * Deletes a folder that holds only system files such as .DS_Store. Keeps the folder if it is a mount point, is open in
 * a program, or has a non-empty subfolder: `lost+found` and the trash hold the user's files.
 */
export async function deleteFolderIfEmpty(folder: string): Promise<void> {
  try {
    const entries = await readdir(folder, { withFileTypes: true });
    if (!entries.every(({ name }) => isClutter(name))) return;
    if ((await stat(folder)).dev !== (await stat(dirname(resolve(folder)))).dev) return;
    for (const entry of entries)
      await (entry.isDirectory() ? rmdir : deleteFile)(join(folder, entry.name));
    await rmdir(folder);
  } catch {
    // Deletion is best effort: leaving an empty folder behind is harmless.
  }
}
