/** Saves tests from creating the same data folder again and again, with all its flushes. */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { TestContext } from 'node:test';
import { temporaryFolder } from '../../helpers/resources.ts';

/** Returns a function that gives each test its own copy of a data folder. Only the first call runs `write`. */
export function writtenOnce(
  write: (t: TestContext) => Promise<string>,
): (t: TestContext) => Promise<string> {
  let files: (readonly [name: string, bytes: Buffer])[] | undefined;
  return async (t) => {
    files ??= filesIn(await write(t));
    const folder = join(temporaryFolder(t), 'n1');
    for (const [name, bytes] of files) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), bytes);
    }
    return folder;
  };
}

function filesIn(folder: string) {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join(folder, name)).isFile())
    .map((name) => [name, readFileSync(join(folder, name))] as const);
}
