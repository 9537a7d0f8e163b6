/**
 * Compiles each TypeScript file to JavaScript in dist, for the tests and the tools. It takes only a
 * second because it does not check types. `npm run check` does that.
 */

import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { writeIfChanged } from './write-if-changed.mjs';

const folders = ['src', 'test', 'tools'];

/** Lists the files below a folder, skipping node_modules. */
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
  // esbuild has already printed the compile errors.
  if (error.errors) process.exit(1);
  throw error;
});
for (const { path, contents } of outputFiles) writeIfChanged(path, contents);

// Delete output whose source no longer exists, so that importing it fails.
const current = new Set(outputFiles.map(({ path }) => path));
for (const file of folders.flatMap((folder) => filesIn(join(process.cwd(), 'dist', folder)))) {
  if (/\.js(\.map)?$/.test(file) && !current.has(file)) rmSync(file);
}
