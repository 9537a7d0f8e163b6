/**
 * Turns each TypeScript file into JavaScript in dist, for the tests and the tools. It checks no types, and so
 * takes a second: `npm run check` checks them.
 */

import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { writeIfChanged } from './write-if-changed.mjs';

const folders = ['src', 'test', 'tools'];

/** Leaves out installed packages. */
function filesIn(folder) {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => name !== 'node_modules')
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      return entry.isDirectory() ? filesIn(path) : path;
    });
}

const { outputFiles } = await build({
  entryPoints: folders.flatMap(filesIn).filter((file) => /(?<!\.d)\.tsx?$/.test(file)),
  outbase: '.',
  outdir: 'dist',
  platform: 'node',
  format: 'esm',
  target: 'es2022',
  sourcemap: true,
  sourcesContent: false,
  logLevel: 'warning',
  write: false,
}).catch((error) => {
  // esbuild has printed the errors in the sources.
  if (error.errors) process.exit(1);
  throw error;
});
for (const { path, contents } of outputFiles) writeIfChanged(path, contents);

// An import of a file whose source is gone must fail.
const current = new Set(outputFiles.map(({ path }) => path));
for (const file of folders.flatMap((folder) => filesIn(join(process.cwd(), 'dist', folder)))) {
  if (/\.js(\.map)?$/.test(file) && !current.has(file)) rmSync(file);
}
