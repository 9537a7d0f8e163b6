/** Finds a name for the starter's script (starters/lab.mjs), and tells it where this package is. */

import { lstatSync, readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { codeOrMessageOf } from '../../../../node/platform/index.ts';
import { packageFolder } from '../../own-files.ts';
import { printError } from '../../shell/output.ts';
import { defaultScriptName, type StarterLanguage, starterOf } from './init-starter.ts';

/** Returns lab.mjs, or lab2.mjs and so on if that name is taken. `isReusable` accepts a file that exists. */
export function freeScriptName(dir: string, isReusable = (_path: string) => false): string {
  let name = defaultScriptName;
  for (let count = 2; isTaken(join(dir, name)) && !isReusable(join(dir, name)); count += 1)
    name = `lab${count}.mjs`;
  return name;
}

/** True if the name is in use, even by a broken link. A folder that cannot be read fails later, with a better message. */
export function isTaken(path: string): boolean {
  try {
    return Boolean(lstatSync(path));
  } catch {
    return false;
  }
}

/** Recognizes the script of any release by its first sentence, which also names the student's file. */
export function isScriptFor(language: StarterLanguage, path: string): boolean {
  const opening = `// Runs the Raft lab on the node in ${starterOf(language, false).ownFile}.`;
  try {
    return readFileSync(path, 'utf8').startsWith(opening);
  } catch {
    return false;
  }
}

/** Notes this package's path in a folder that git ignores. The starter is usable without it, so a failure only warns. */
export async function noteLocation(dir: string): Promise<void> {
  const local = join(dir, '.leto-lab');
  try {
    await mkdir(local, { recursive: true });
    await writeFile(join(local, '.gitignore'), '*\n');
    await writeFile(join(local, 'location'), `${packageFolder}\n`);
  } catch (error) {
    printError(
      `can't write to ${local} (${codeOrMessageOf(error)}), so the starter's script may not find the lab; make that a writable folder`,
    );
  }
}
