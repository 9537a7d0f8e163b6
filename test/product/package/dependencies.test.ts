/** Keeps `npm ls` and `npm audit` accurate: runtime dependencies must be declared, not bundled. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { pageDocument } from '../../../src/screens/web/index.ts';
import { root } from '../style/source-files.ts';
import { declaredPackages } from './packed.ts';

const pureEntries = ['library/raft.js', 'library/replica.js', 'library/world.js'];
const entries = [
  ...[
    'cli/index.js',
    'node/worker.js',
    'node/node.cjs',
    'storage/disk-worker.js',
    'storage/disk.cjs',
    'relay/relay.cjs',
    'keeper/index.js',
  ],
  ...['library/index.cjs', 'library/lab.js', ...pureEntries],
];

/**
 * Matches the name of a loaded module in `import … from`, a bare `import`, `import()` and `require()`, including a
 * `require` made by `createRequire`.
 */
const imports =
  /(?:^(?:import|export|\}).*?\bfrom |^import |\b(?:import|require\d*)\(|createRequire\)?\(.*?\)\()"([^"]+)"/gm;

function importsOf(code: string): string[] {
  return [...code.matchAll(imports)].map(([, name = '']) => name);
}

/** Returns the code of these files of dist/app, and of all files there that they load. */
function bundles(names: readonly string[]): string[] {
  const files = new Set(names.map((name) => join(root, 'dist/app', name)));
  const found: string[] = [];
  for (const file of files) {
    const code = readFileSync(file, 'utf8');
    found.push(code);
    for (const name of importsOf(code))
      if (name.startsWith('.')) files.add(join(dirname(file), name));
  }
  return found;
}

test('the bundles import exactly the packages in dependencies and peerDependencies', () => {
  const packages = bundles(entries)
    .flatMap(importsOf)
    .filter((name) => !/^(\.|node:)/.test(name))
    .map((name) => /^(@[^/]+\/)?[^/]+/.exec(name)?.[0]);
  assert.deepEqual([...new Set(packages)].sort(), declaredPackages);
});

test('the Node bundles contain only the third-party code that NOTICE lists', () => {
  // esbuild writes the path of each source file into the bundle as a comment, so these comments show what was bundled.
  const sources = bundles(entries).flatMap((code) => code.match(/^\/\/ \S+\.\w+$/gm) ?? []);
  assert.ok(sources.length > 0);
  const packages = sources
    .filter((source) => !/^\/\/ (src|tools)\//.test(source))
    .map((source) => /node_modules\/((@[^/]+\/)?[^/]+)/.exec(source)?.[1] ?? source);
  const [, notice = ''] = readFileSync(join(root, 'NOTICE'), 'utf8').split('Bundled npm packages');
  assert.deepEqual([...new Set(packages)].sort(), notice.match(/^[@a-z]\S+(?=:\s)/gm));
});

test('the node.cjs bundle contains only ASCII, so that V8 stores its source at one byte per character', () => {
  assert.deepEqual(
    bundles(['node/node.cjs'])
      .join('')
      .match(/\P{ASCII}/gu),
    null,
  );
});

test('the raft, replica and world (simulator) entry points import no Node or npm modules, so browsers can load them', () => {
  const pure = bundles(pureEntries);
  assert.deepEqual(
    pure.flatMap(importsOf).filter((name) => !name.startsWith('.')),
    [],
  );
});

test('the web page includes the licenses of its bundled packages', () => {
  const { html } = pageDocument();
  for (const name of ['leto-cluster', 'react', 'react-dom', 'scheduler', 'uqr'])
    assert.match(html, new RegExp(`^${name} \\d\\S+\\n\\n.*(MIT|Copyright)`, 'm'), name);
});
