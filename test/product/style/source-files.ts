import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The project's folder, with a separator at its end. */
export const root = fileURLToPath(new URL('../../../', import.meta.url));

/**
 * Returns every file below `folder`, except in node_modules, as a path from `base` with forward
 * slashes.
 */
export function filesIn(folder: string, base = root): string[] {
  return readdirSync(join(base, folder), { withFileTypes: true })
    .filter(({ name }) => name !== 'node_modules')
    .flatMap((entry) => {
      const path = `${folder}/${entry.name}`;
      return entry.isDirectory() ? filesIn(path, base) : path;
    });
}

export function sourceFiles(folder: string): string[] {
  return filesIn(folder).filter((name) => /\.tsx?$/.test(name));
}
