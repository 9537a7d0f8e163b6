/**
 * Bundles our code into the few files that the package ships, in dist/app. The npm packages under "dependencies" in
 * package.json stay outside. Only the pages for browsers include them, with their licenses. Run by `npm run build`.
 *
 * By default the build is for a clone, and has source maps. `--for-users` omits everything that is
 * only for debugging, and `--into <folder>` writes dist/app below another folder.
 *
 * The code that runs in Node is not minified, so stack traces show real names. `npm ls` and `npm audit` are accurate for
 * everything that Node loads, except a few small functions that the core takes from packages, which NOTICE lists. These
 * are bundled everywhere: browsers import the core without a bundler, and Jest cannot load them as ES modules.
 *
 * The library is one CommonJS file, which serves both `import` and `require`. With a separate build for each, a program
 * could load both, and `instanceof` would fail on the other build's errors. With only an ES module, Jest would need a
 * flag. The entry points that do no I/O are ES modules, so that browsers can load them.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build } from 'esbuild';
import { checkNode } from '../bin/check-node.js';
import { exportedModules } from './exports.mjs';
import { writeIfChanged } from './write-if-changed.mjs';

// esbuild is a Go program that runs for about a second. Turning off its garbage collector saves a
// third of that time.
Object.assign(process.env, { GOGC: 'off', GOMEMLIMIT: '512MiB' });

const { 'for-users': isForUsers, into = '.' } = parseArgs({
  options: { 'for-users': { type: 'boolean' }, into: { type: 'string' } },
}).values;

/**
 * An esbuild plugin that keeps map-stacks.ts in the bundle. That file is included only for its side effects, and
 * package.json sets `sideEffects: false`, so esbuild would otherwise drop it.
 */
const keepMapStacks = {
  name: 'keep map-stacks.ts',
  setup: ({ onResolve }) =>
    onResolve({ filter: /map-stacks\.ts$/ }, ({ path }) => ({
      path: resolve(path),
      sideEffects: true,
    })),
};
/**
 * Build options that make stack traces point to the TypeScript source, for code that runs in its own process or thread.
 * The library does not use them, because it must not change the stack traces of the application that loads it.
 */
const mappedStacks = isForUsers
  ? {}
  : { inject: ['tools/map-stacks.ts'], plugins: [keepMapStacks] };

/** The decoder's build for browsers also serves Node. Its build for Node has tables for encodings that we do not read. */
const decoder = {
  '@exodus/bytes/encoding-browser.js': './node_modules/@exodus/bytes/encoding-browser.browser.js',
};

/**
 * Build options for code that runs in the user's tests, which may fake the clocks. Every use of a global that
 * real-time.ts exports, and every import of node:timers/promises, is redirected to the real ones.
 */
const realTime = {
  inject: ['tools/real-time.ts'],
  alias: { ...decoder, 'node:timers/promises': './tools/real-time-promises.ts' },
};

const { dependencies, peerDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));

const common = {
  bundle: true,
  metafile: true,
  write: false,
  logLevel: 'warning',
  platform: 'node',
  target: 'node26',
  external: Object.keys({ ...dependencies, ...peerDependencies }),
  alias: decoder,
  sourcemap: !isForUsers,
  sourcesContent: false,
};

/** Options for entry points whose common code is split into shared chunks. */
const shared = {
  ...common,
  format: 'esm',
  splitting: true,
  outbase: 'src/programs',
  outdir: 'dist/app',
  chunkNames: 'chunks/[name]-[hash]',
};

/** The lab module starts processes, so it is built apart from the modules that browsers load. */
const labName = 'library/lab';

/** These modules do no I/O, so they also run in a browser. */
const modules = {
  ...shared,
  platform: 'neutral',
  mainFields: ['main'],
  target: 'es2022',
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
  // Turn `import()` into `require`. Both Jest and code loaded from V8's code cache need a flag for
  // `import()`.
  supported: { 'dynamic-import': false },
};

/**
 * Returns the code to put at the top of a thread's entry file. When test coverage is on, it loads `bundle` as an
 * ordinary module, because V8 collects no coverage for code loaded from its code cache.
 */
function cachedWorkerBanner(bundle) {
  const uncached = `if (process.env.NODE_V8_COVERAGE) return void (module.exports = require('./${bundle}'));`;
  return { js: `'use strict';${ownUrl}${isForUsers ? '' : uncached}` };
}

/**
 * Each thread loads its own copy of the code, so each kind of thread gets a separate build with
 * only what it uses. The builds are CommonJS, which avoids starting Node's ES module loader in
 * every thread and lets cached-worker.ts use V8's code cache.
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
 * `import` and `require` both load this bundle, so that a process has only one `LetoError` class.
 */
const library = {
  ...commonJs,
  entryPoints: ['src/programs/library/index.ts'],
  outfile: 'dist/app/library/library.cjs',
  banner: { js: ownUrl },
  ...realTime,
};

/** An old Node cannot parse our bundles, so a small entry point runs this before it loads one. */
const nodeCheck = `(${checkNode})('leto-cluster');`;

/**
 * `import` scans a whole CommonJS file to find its exports, which takes longer than running it. So
 * the entry point is a small file that re-exports the bundle.
 */
const libraryEntry = {
  ...commonJs,
  entryPoints: library.entryPoints,
  outfile: 'dist/app/library/index.cjs',
  banner: { js: `'use strict';${nodeCheck}` },
  plugins: [
    {
      name: 'exports of the bundle',
      setup: ({ onResolve }) =>
        onResolve({ filter: /\.ts$/ }, ({ kind }) =>
          kind === 'entry-point' ? null : { path: './library.cjs', external: true },
        ),
    },
  ],
};

const lab = {
  ...library,
  entryPoints: [`src/programs/${labName}.ts`],
  outfile: `dist/app/${labName}.cjs`,
};

/**
 * Writes the ES module that exports `lab`. A static import of the bundle would be parsed before the check runs, and
 * `await import()` would keep `require` from loading the module.
 */
async function writeLabEntry() {
  const { entryPoints } = lab;
  const { metafile } = await build({ entryPoints, format: 'esm', metafile: true, write: false });
  const [{ exports }] = Object.values(metafile.outputs);
  const lines = [
    'import { createRequire } from "node:module";',
    nodeCheck,
    `export const { ${exports.join(', ')} } = createRequire(import.meta.url)("./lab.cjs");\n`,
  ];
  writeIfChanged(join(into, `dist/app/${labName}.js`), lines.join('\n'));
}

const page = {
  ...common,
  entryPoints: ['src/screens/web/page/page.tsx', 'src/screens/web/page/page.css'],
  platform: 'browser',
  // docs/guides/install.md lists these browsers. esbuild rewrites syntax and adds CSS prefixes, but
  // does not polyfill missing APIs.
  target: ['es2022', 'safari16.4', 'ios16.4', 'chrome111', 'firefox121'],
  format: 'esm',
  minify: true,
  // The script is inlined in the page, so a browser could not find its source map.
  sourcemap: false,
  // `licensesIn` appends the licenses in full.
  legalComments: 'none',
  external: [],
  define: { 'process.env.NODE_ENV': '"production"' },
  jsx: 'automatic',
  outdir: 'dist/app/web',
};

/** The lab has a separate page, so that neither page has to load the other's code. */
const labPage = {
  ...page,
  entryPoints: ['src/lab/page/browser/lab.tsx', 'src/lab/page/browser/lab.css'],
};

/** Every saved failure includes the lab's page, so that page leaves out the solver of exercises. */
const exercisePage = {
  ...page,
  entryPoints: ['tsx', 'css'].map((type) => `src/lab/page/browser/exercise/exercise.${type}`),
};

function licenseOf(folder) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
  const text = file ? readFileSync(join(folder, file), 'utf8').trim() : `License: ${license}`;
  return `${name} ${version}\n\n${text}`;
}

/**
 * Returns a comment with the licenses of all code in a build, so that every saved copy of the page
 * includes them.
 */
function licensesIn({ outputs }) {
  const files = Object.values(outputs).flatMap(({ inputs }) => Object.keys(inputs));
  const folders = files.flatMap((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file) ?? []);
  const text = ['.', ...new Set(folders.sort())].map(licenseOf).join('\n\n---\n\n');
  if (/\*\/|<!--|<\/?script/i.test(text))
    throw new Error('a license would end the comment or the script element that holds it');
  // Remove CRs. Browsers read CRLF as LF, which would break the script's hash in the page's
  // Content-Security-Policy.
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

const pages = [page, labPage, exercisePage];
await Promise.all([
  ...[...programs, ...threads, modules, lab, library, libraryEntry, ...pages].map(write),
  writeLabEntry(),
]);
// Mark these folders as CommonJS with a package.json. The thread bundles in them cannot be renamed to .cjs, because the
// programs look for them by their .js names.
for (const folder of ['node', 'storage'])
  writeIfChanged(join(into, 'dist/app', folder, 'package.json'), '{ "type": "commonjs" }\n');
