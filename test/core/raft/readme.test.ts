/**
 * Checks src/core/raft/README.md: each Raft rule that it lists must name its code and a test, and the module layers
 * that it lists must match the imports. test/product/docs/code-references.test.ts checks that the named files and
 * functions exist.
 */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { test } from 'node:test';
import { root, sourceFiles } from '../../product/style/source-files.ts';

function read(path: string): string {
  return readFileSync(join(root, path), 'utf8');
}

const readme = read('src/core/raft/README.md');

/** The rows of all tables whose last two columns are Code and Test. */
const rows = [...readme.matchAll(/^\|.*\| Code \| Test \|\n\|[-|]+\n((?:\|.*\n)+)/gm)]
  .flatMap(([, body = '']) => body.trimEnd().split('\n'))
  .map((line) => line.slice(2, -2).split(' | '))
  .map((cells) => ({ rule: cells[0], code: cells.at(-2) ?? '', tests: cells.at(-1) ?? '' }));

test('every Raft rule in the tables of src/core/raft/README.md names a source file and an existing test', () => {
  assert.ok(rows.length > 60, `found ${rows.length} rows`);
  for (const { rule, code, tests } of rows) {
    assert.match(code, /\.ts`$/, `${rule}: no code`);
    for (const named of tests.split('<br>')) {
      const [, file, title] = /^([a-z0-9-]+\.test\.ts): (.+)$/.exec(named) ?? [];
      if (file && title) assert.ok(hasTest(file, title), `${rule}: ${named}`);
      else assert.match(named, /^`test\/.+\.test\.ts`$/, `${rule}: no test`);
    }
  }
});

test('imports in src/core/raft follow the module layers documented in its README', () => {
  const lines = readme.slice(readme.indexOf('## Layers')).match(/^\d+\. `.*$/gm) ?? [];
  const layers = lines.map((line) => [...line.matchAll(/`(.+?)`/g)].map(([, file = '']) => file));
  const files = sourceFiles('src/core/raft').map((file) => posix.relative('src/core/raft', file));
  assert.deepEqual(files.sort(), layers.flat().sort());
  for (const [layer, names] of layers.entries()) {
    const lower = ['../base/index.ts', ...layers.slice(0, layer).flat()];
    for (const name of names) {
      for (const [, path] of read(`src/core/raft/${name}`).matchAll(/from '(\..+)\.ts'/g)) {
        const other = posix.join(dirname(name), `${path}.ts`);
        assert.ok(lower.includes(other), `${name} imports ${other}, which is not below it`);
      }
    }
  }
});

function hasTest(file: string, title: string): boolean {
  const text = read(`test/core/raft/${file}`);
  return ["'", '"', '`'].some((quote) => text.includes(`test(${quote}${title}`));
}
