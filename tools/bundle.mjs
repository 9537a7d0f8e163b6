/**
 * Bundles our own code into the few files that the package ships, in dist/app. npm packages stay outside, and are
 * listed under "dependencies" in package.json. Only the pages for browsers include their packages, with their
 * licenses. Run by `npm run build`.
 *
 * By default the build is for a clone, and has source maps. `--for-users` leaves out all that only helps to debug, and
 * `--into <folder>` writes dist/app below another folder.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build } from 'esbuild';
import { exportedModules } from './exports.mjs';
import { writeIfChanged } from './write-if-changed.mjs';

// esbuild is a Go program that lives for a second. Without collecting garbage it needs a third less time.
Object.assign(process.env, { GOGC: 'off', GOMEMLIMIT: '512MiB' });

const { 'for-users': isForUsers, into = '.' } = parseArgs({
  options: { 'for-users': { type: 'boolean' }, into: { type: 'string' } },
}).values;

/** package.json sets `sideEffects: false`, so esbuild would drop this file. */
const keepMapStacks = {
  name: 'keep map-stacks.ts',
  setup: ({ onResolve }) =>
    onResolve({ filter: /map-stacks\.ts$/ }, ({ path }) => ({
      path: resolve(path),
      sideEffects: true,
    })),
};
/** For code that has a process or a thread to itself. A library must leave the stack traces of its host alone. */
const mappedStacks = isForUsers
  ? {}
  : { inject: ['tools/map-stacks.ts'], plugins: [keepMapStacks] };

const common = {
  bundle: true,
  metafile: true,
  write: false,
  logLevel: 'warning',
  platform: 'node',
  target: 'node20',
  packages: 'external',
  sourcemap: !isForUsers,
  sourcesContent: false,
};

/** Files that share their common parts. */
const shared = {
  ...common,
  format: 'esm',
  splitting: true,
  outbase: 'src/programs',
  outdir: 'dist/app',
  chunkNames: 'chunks/[name]-[hash]',
};

/** It starts processes, so it shares no file with the modules that a browser loads. */
const labName = 'library/lab';
const labModule = { ...shared, splitting: false, entryPoints: [`src/programs/${labName}.ts`] };

/** These are pure, and run in a browser too. */
const modules = {
  ...shared,
  platform: 'neutral',
  entryPoints: exportedModules
    .filter((name) => name !== labName)
    .map((name) => `src/programs/${name}.ts`),
};

const programs = [
  { ...shared, ...mappedStacks, entryPoints: ['src/programs/cli/index.ts'] },
  {
    ...shared,
    ...mappedStacks,
    entryPoints: ['src/engines/keeper/index.ts'],
    outbase: 'src/engines',
  },
];

const ownUrl = `const ownUrl = require('node:url').pathToFileURL(__filename).href;`;
const commonJs = {
  ...common,
  format: 'cjs',
  define: { 'import.meta.url': 'ownUrl' },
  // Jest needs a flag for `import()`, and so does code from a cache. `require` needs none.
  supported: { 'dynamic-import': false },
};

/** V8 measures no coverage in code from its cache, so a thread then loads its `bundle` like any other module. */
function cachedWorkerBanner(bundle) {
  const uncached = `if (process.env.NODE_V8_COVERAGE) return void (module.exports = require('./${bundle}'));`;
  return { js: `'use strict';${ownUrl}${isForUsers ? '' : uncached}` };
}

/**
 * Each thread loads its code again, so each kind of thread has a separate build with only what it uses. They are
 * CommonJS, which spares every thread Node's loader for modules, and lets cached-worker.ts use V8's code cache.
 */
const threads = [
  { entryPoints: ['src/node/runtime/worker.ts'], outfile: 'dist/app/node/node.cjs' },
  { entryPoints: ['src/node/storage/disk-worker.ts'], outfile: 'dist/app/storage/disk.cjs' },
  {
    entryPoints: ['src/engines/cluster/primary/relay-worker.ts'],
    outfile: 'dist/app/relay/relay.cjs',
    banner: { js: ownUrl },
    ...mappedStacks,
  },
  {
    entryPoints: ['src/node/storage/cached-worker.ts'],
    outfile: 'dist/app/storage/disk-worker.js',
    banner: cachedWorkerBanner('disk.cjs'),
    ...mappedStacks,
  },
  {
    entryPoints: ['src/node/runtime/cached-worker.ts'],
    outfile: 'dist/app/node/worker.js',
    banner: cachedWorkerBanner('node.cjs'),
    ...mappedStacks,
  },
].map((thread) => ({ ...commonJs, ...thread }));

/**
 * A cluster keeps real time while a test mocks the timers and the date, or sets them as a browser has them.
 * So the library takes its own when it is loaded.
 */
const ownTime = `
const { clearImmediate, clearInterval, clearTimeout, setImmediate, setInterval, setTimeout } = require('node:timers');
const { performance } = require('node:perf_hooks');
const { Date } = globalThis;
const queueMicrotask = (task) => void Promise.resolve().then(task);`;

/** `import` and `require` both take this code, so that a process has one `LetoError`. */
const library = {
  ...commonJs,
  entryPoints: ['src/programs/library/index.ts'],
  outfile: 'dist/app/library/library.cjs',
  banner: { js: `${ownUrl}${ownTime}` },
};

/** `import` scans all of a CommonJS file for its exports, which takes longer than running it. So the entry is small. */
const libraryEntry = {
  ...commonJs,
  entryPoints: library.entryPoints,
  outfile: 'dist/app/library/index.cjs',
  plugins: [
    {
      name: 'exports of the bundle',
      setup: ({ onResolve }) =>
        onResolve({ filter: /\.js$/ }, () => ({ path: './library.cjs', external: true })),
    },
  ],
};

const page = {
  ...common,
  entryPoints: ['src/screens/web/page/page.tsx', 'src/screens/web/page/page.css'],
  platform: 'browser',
  // docs/guides/install.md lists these. esbuild rewrites syntax and adds prefixes, but supplies no missing API.
  target: ['es2022', 'safari16.4', 'ios16.4', 'chrome111', 'firefox121'],
  format: 'esm',
  minify: true,
  // The script is served as part of the page, where no map would be found.
  sourcemap: false,
  // `licensesIn` appends the licenses in full.
  legalComments: 'none',
  packages: 'bundle',
  define: { 'process.env.NODE_ENV': '"production"' },
  jsx: 'automatic',
  outdir: 'dist/app/web',
};

/** A second page, so that neither pays for the code of the other. */
const labPage = {
  ...page,
  entryPoints: ['src/lab/page/browser/lab.tsx', 'src/lab/page/browser/lab.css'],
};

function licenseOf(folder) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
  const text = file ? readFileSync(join(folder, file), 'utf8').trim() : `License: ${license}`;
  return `${name} ${version}\n\n${text}`;
}

/** Returns a comment with the licenses of all code in a build. It travels with every saved copy of the page. */
function licensesIn({ inputs }) {
  const folders = Object.keys(inputs).flatMap(
    (file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file) ?? [],
  );
  const text = ['.', ...new Set(folders.sort())].map(licenseOf).join('\n\n---\n\n');
  if (/\*\/|<!--|<\/?script/i.test(text))
    throw new Error('a license would end the comment or the script element that holds it');
  // Browsers read CRLF as LF, and the page's policy allows its script by a hash.
  return `/*! Licenses of the code in this page\n\n${text.replaceAll('\r', '')}\n*/\n`;
}

async function write(options) {
  const { outputFiles, metafile } = await build(options);
  for (const file of outputFiles) {
    const { path, contents } = file;
    const isPageScript = options.platform === 'browser' && path.endsWith('.js');
    const target = join(into, relative('.', path));
    writeIfChanged(target, isPageScript ? file.text + licensesIn(metafile) : contents);
  }
}

await Promise.all(
  [...programs, ...threads, modules, labModule, library, libraryEntry, page, labPage].map(write),
);
// The threads are CommonJS, but keep the names ending in .js under which programs find them.
for (const folder of ['node', 'storage'])
  writeIfChanged(join(into, 'dist/app', folder, 'package.json'), '{ "type": "commonjs" }\n');
