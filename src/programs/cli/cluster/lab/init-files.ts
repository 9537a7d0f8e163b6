/** Writes a set of new files into a folder: all of them or none, and never over one that exists. */

import { existsSync, lstatSync, statSync } from 'node:fs';
import { mkdir, open, rmdir } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { badOption, joinNames, LetoError } from '../../../../core/base/index.ts';
import { checkPathNames, codeOrMessageOf, deleteFile } from '../../../../node/platform/index.ts';

/** @throws {LetoError} LETO_DATA_UNWRITABLE; LETO_BAD_OPTION for an empty path */
export async function writeNewFiles(
  folder: string,
  files: ReadonlyMap<string, string>,
): Promise<void> {
  if (folder === '') throw badOption('the name of the folder is empty; use . for the current one');
  const parents = [...files.keys()].map((name) => dirname(resolve(folder, name)));
  const newFolders = [...new Set(parents.flatMap(missingFolders))];
  const newFiles: string[] = [];
  try {
    refuseClashes(folder, [...files.keys()]);
    checkPathNames(folder);
    // Use mkdir rather than `createFolder`, so that source folders get the user's default permissions.
    for (const missing of newFolders) await mkdir(missing);
    for (const [name, text] of files) {
      const file = await open(join(folder, name), 'wx', text.startsWith('#!') ? 0o777 : 0o666);
      newFiles.push(join(folder, name));
      await file.writeFile(text).finally(() => file.close());
    }
  } catch (error) {
    await Promise.allSettled(newFiles.map((file) => deleteFile(file)));
    // Ignore rmdir errors: the folder may never have been created, or someone may have added files to it.
    for (const created of newFolders.toReversed()) await rmdir(created).catch(() => {});
    if (error instanceof LetoError) throw error;
    throw refusal(`can't write to ${folder} (${codeOrMessageOf(error)})`);
  }
}

/** Returns the folders along `path` that do not exist yet, outermost first. */
function missingFolders(path: string): string[] {
  return existsSync(path) || dirname(path) === path ? [] : [...missingFolders(dirname(path)), path];
}

function refuseClashes(folder: string, names: readonly string[]): void {
  if (!existsSync(folder)) return;
  if (!statSync(folder).isDirectory()) throw refusal(`${folder} is a file`);
  const taken = names.filter((name) => lstatSync(join(folder, name), { throwIfNoEntry: false }));
  if (taken.length > 0) throw refusal(`${folder} already has ${joinNames(taken)}`);
}

function refusal(reason: string): LetoError {
  const message = `${reason}, so nothing was written; choose another folder`;
  return new LetoError('LETO_DATA_UNWRITABLE', message);
}
