/**
 * Compiles each TypeScript file to JavaScript in dist, for the tests and the tools. It takes only a few
 * seconds because it does not check types. `npm run check` does that.
 */

import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { writeIfChanged } from './write-if-changed.mjs';

const folders = ['src', 'test', 'tools'];
/** The time and memory of one build grow with the square of its number of entry points. */
const batchFilesMax = 50;

// esbuild is a Go program, which would otherwise spend much of its short life collecting garbage.
Object.assign(process.env, { GOGC: 'off', GOMEMLIMIT: '256MiB' });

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

async function compile(entryPoints) {
  const { outputFiles } = await build({
    entryPoints,
    outbase: '.',
    outdir: 'dist',
    platform: 'node',
    format: 'esm',
    target: 'node26',
    sourcemap: true,
    sourcesContent: false,
    logLevel: 'warning',
    write: false,
  }).catch((error) => {
    // esbuild has already printed the compile errors.
    if (error.errors) process.exit(1);
    throw error;
  });
  return outputFiles;
}

const sources = folders.flatMap(filesIn).filter((file) => /(?<!\.d)\.tsx?$/.test(file));
const outputFiles = [];
while (sources.length > 0) outputFiles.push(...(await compile(sources.splice(0, batchFilesMax))));
for (const { path, contents } of outputFiles) writeIfChanged(path, contents);

// Delete output whose source no longer exists, so that importing it fails.
const current = new Set(outputFiles.map(({ path }) => path));
for (const file of folders.flatMap((folder) => filesIn(join(process.cwd(), 'dist', folder)))) {
  if (/\.js(\.map)?$/.test(file) && !current.has(file)) rmSync(file);
}
