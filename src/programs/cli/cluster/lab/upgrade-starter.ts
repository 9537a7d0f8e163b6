/** Brings the starter in a student's folder up to this release. The student's own code is not touched. */

import { existsSync } from 'node:fs';
import { readFile, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { LetoError } from '../../../../core/base/index.ts';
import { codeOrMessageOf } from '../../../../node/platform/index.ts';
import { writeNewFiles } from './init-files.ts';
import { type StarterLanguage, starterOf } from './init-starter.ts';
import { freeScriptName, isScriptFor, isTaken, noteLocation } from './starter-script.ts';

interface Upgrade {
  /** The name of the script that runs the lab. */
  readonly script: string;
  /** The files that were written. */
  readonly files: readonly string[];
  /** The new names of the files that they replaced. */
  readonly kept: readonly string[];
}

/** Replaces the plumbing, the script and the guide, and adds missing files. @throws {LetoError} LETO_DATA_UNWRITABLE */
export async function upgradeStarter(dir: string, language: StarterLanguage): Promise<Upgrade> {
  const script = freeScriptName(dir, (path) => isScriptFor(language, path));
  const { files, givenFiles } = starterOf(language, false, script, dir);
  const written = new Map([...files].filter(([name]) => !isTaken(join(dir, name))));
  const renames: (readonly [name: string, keptName: string])[] = [];
  try {
    for (const [name, text] of files) {
      if (!givenFiles.includes(name) || written.has(name)) continue;
      if ((await readFile(join(dir, name), 'utf8')).replaceAll('\r\n', '\n') === text) continue;
      const keptName = freeName(dir, name);
      await rename(join(dir, name), join(dir, keptName));
      renames.push([name, keptName]);
      written.set(name, text);
    }
    await writeNewFiles(dir, written);
  } catch (error) {
    await Promise.allSettled(
      renames.map(([name, kept]) => rename(join(dir, kept), join(dir, name))),
    );
    const message = `can't upgrade the starter in ${dir} (${codeOrMessageOf(error)}), so nothing was changed; make its files writable`;
    throw new LetoError('LETO_DATA_UNWRITABLE', message);
  }
  await noteLocation(dir);
  return { script, files: [...written.keys()], kept: renames.map(([, keptName]) => keptName) };
}

function freeName(dir: string, name: string): string {
  let free = `${name}.old`;
  for (let count = 2; existsSync(join(dir, free)); count += 1) free = `${name}.old${count}`;
  return free;
}
