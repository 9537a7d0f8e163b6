/**
 * Joins the code into the few files that the package ships, in dist/app. What the package has to
 * install stands under "dependencies" in package.json and stays outside; all other packages are joined in,
 * with their licenses. Run by `npm run bundle`.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build } from 'esbuild';
import { enclose } from './enclose.mjs';
import { exportedModules, manifest } from './exports.mjs';
import { withPlainMethods } from './plain-methods.mjs';
import { writeIfChanged } from './write-if-changed.mjs';

/** Packages that others load if they are there. */
const optional = ['bufferutil', 'utf-8-validate', 'react-devtools-core'];

const common = {
  bundle: true,
  metafile: true,
  write: false,
  logLevel: 'warning',
  platform: 'node',
  target: 'node20',
  external: [manifest.dependencies, manifest.peerDependencies]
    .flatMap(Object.keys)
    .concat(optional),
  define: { 'process.env.NODE_ENV': '"production"' },
};

/** Files that share their common parts. */
const shared = {
  ...common,
  format: 'esm',
  splitting: true,
  outbase: 'src',
  outdir: 'dist/app',
  chunkNames: 'chunks/[name]-[hash]',
};

/** These are pure, and run in a browser too. */
const modules = {
  ...shared,
  platform: 'neutral',
  entryPoints: exportedModules.map((name) => `src/${name}.ts`),
};

const programs = {
  ...shared,
  entryPoints: ['src/cli/index.ts', 'src/node/worker.ts'],
  // Some packages are CommonJS and load modules of Node by `require`.
  banner: {
    js: "import { createRequire as createRequireOf } from 'node:module'; const require = createRequireOf(import.meta.url);",
  },
};

/** A disk needs little of what the programs share, and each of its threads would load all of it. */
const diskThread = {
  ...common,
  entryPoints: ['src/storage/disk-worker.ts'],
  format: 'esm',
  outfile: 'dist/app/storage/disk-worker.js',
};

/**
 * A cluster keeps real time while a test mocks the timers and the date, or sets them as a browser has them.
 * So the library takes its own when it is loaded.
 */
const ownTime = `
const { clearInterval, clearTimeout, setImmediate, setInterval, setTimeout } = require('node:timers');
const { performance } = require('node:perf_hooks');
const { Date } = globalThis;
const queueMicrotask = (task) => void Promise.resolve().then(task);`;

/** One file that `import` and `require` both take: docs/decisions/0036-package.md. */
const library = {
  ...common,
  entryPoints: ['src/library/index.ts'],
  format: 'cjs',
  outfile: 'dist/app/library/index.cjs',
  define: { ...common.define, 'import.meta.url': 'ownUrl' },
  banner: {
    js: `const ownUrl = require('node:url').pathToFileURL(__filename).href;${ownTime}`,
  },
};

const page = {
  ...common,
  entryPoints: ['src/web/page/page.tsx', 'src/web/page/page.css'],
  platform: 'browser',
  target: 'es2022',
  format: 'esm',
  minify: true,
  external: [],
  jsx: 'automatic',
  outdir: 'dist/app/web',
};

/** Returns the folders of the packages whose code is in the joined files. */
function packagesIn(results) {
  const files = results.flatMap(({ metafile }) => Object.keys(metafile.inputs));
  const folders = files.map((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.[0]);
  return [...new Set(folders)].filter((folder) => folder !== undefined).sort();
}

function licenseOf(folder) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
  const text = file ? readFileSync(join(folder, file), 'utf8').trim() : `License: ${license}`;
  return `${name} ${version}\n\n${text}\n`;
}

/** The folders whose code runs for every command. */
const hotFolders = /^src\/(base|raft|kv|replica|codec|resp|server|storage|transport|node)\//;

/** Builds and writes files. Where a node runs in them, their hot code is enclosed. */
async function write(options, { runsNode }) {
  const result = await build(options);
  for (const [file, { inputs }] of Object.entries(result.metafile.outputs)) {
    const { text } = result.outputFiles.find(({ path }) => path === resolve(file));
    const isHot = runsNode && Object.keys(inputs).some((input) => hotFolders.test(input));
    writeIfChanged(file, isHot ? enclose(withPlainMethods(text)) : text);
  }
  return result;
}

const results = await Promise.all([
  ...[programs, diskThread].map((options) => write(options, { runsNode: true })),
  ...[modules, library, page].map((options) => write(options, { runsNode: false })),
]);
const licenses = packagesIn(results).map(licenseOf);
writeIfChanged('dist/app/LICENSES.txt', licenses.join(`\n${'-'.repeat(80)}\n\n`));
