/** Replaces a file atomically. */

import { existsSync, statSync } from 'node:fs';
import { realpath, writeFile } from 'node:fs/promises';
import { privateMode } from './file-privacy.ts';
import { deleteFile, renamePath } from './held-files.ts';
import { checkPathNames, isDevice, writeToDevice } from './special-paths.ts';

/**
 * Writes a file completely or not at all, so that a full disk leaves what was there before. A device
 * or a pipe is written directly. The file is private, whatever it replaces, unless it `isPublic`: made to be published.
 */
export async function writeWhole(
  path: string,
  text: string,
  { isPublic = false } = {},
): Promise<void> {
  if (isDevice(path)) return writeToDevice(path, text);
  checkPathNames(path);
  const target = existsSync(path) ? await realpath(path) : path;
  // If the target is a folder, let writeFile fail at once with EISDIR. A rename would report EPERM on Windows.
  if (existsSync(target) && statSync(target).isDirectory()) return writeFile(target, text);
  const unfinished = `${target}.new`;
  try {
    // One that a crash has left would keep its mode.
    await deleteFile(unfinished);
    await writeFile(unfinished, text, isPublic ? {} : { mode: privateMode });
    await renamePath(unfinished, target);
  } catch (error) {
    await deleteFile(unfinished);
    throw error;
  }
}
