/** The ways in which a user may replace a folder with a copy of it. */

import {
  cpSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

export const replacements: Record<string, (copy: string, folder: string) => void> = {
  'renamed into place': (copy, folder) => {
    renameSync(folder, `${folder}.old`);
    renameSync(copy, folder);
  },
  'copied into place after deleting the original': (copy, folder) => {
    rmSync(folder, { recursive: true });
    cpSync(copy, folder, { recursive: true });
  },
  'copied over the old files': copyOver,
};

/** Overwrites the files in place, so they keep their inodes, as with `cp -R`. `cpSync` would delete each file first. */
function copyOver(copy: string, folder: string): void {
  for (const name of readdirSync(copy, { recursive: true, encoding: 'utf8' })) {
    const from = join(copy, name);
    if (statSync(from).isFile()) writeFileSync(join(folder, name), readFileSync(from));
  }
}
