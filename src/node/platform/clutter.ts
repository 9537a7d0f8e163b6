/** The files that file managers and file systems put into folders unasked. They never count as content. */

import { readdir, rmdir, stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { deleteFile } from './held-files.js';

/** In lower case. */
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

/** macOS keeps the attributes of `name` in `._name` where the file system has no place for them. */
const clutterPattern = /^\._|^\.trash(-\d+)?$/;

export function isClutter(name: string): boolean {
  const lowerCase = name.toLowerCase();
  return clutterNames.has(lowerCase) || clutterPattern.test(lowerCase);
}

/** Returns the names in a folder, without clutter. @throws the error of the system */
export async function listContent(folder: string): Promise<string[]> {
  return (await readdir(folder)).filter((name) => !isClutter(name));
}

/**
 * Deletes a folder that holds nothing but clutter. It stays if it is a mount point, if a program has it open, or if a
 * folder of clutter is not empty: `lost+found` and the trash hold the user's files.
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
    // An empty folder does no harm.
  }
}
