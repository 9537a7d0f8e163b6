import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { root } from './source-files.js';

interface Row {
  readonly imports: readonly string[];
  readonly packages: readonly string[];
}

const none = /^(nothing|none)$/;

function words(cell: string): string[] {
  return none.test(cell) ? [] : cell.split(', ');
}

const text = readFileSync(join(root, 'src/README.md'), 'utf8');
/** The table of folders in src/README.md. */
const rows = [...text.matchAll(/^\| `(\w+)` \| ([^|]+) \| ([^|]+) \| ([^|]+) \|$/gm)];

function mapOfHouse(): Record<string, Row> {
  return Object.fromEntries(
    rows.map(([, folder = '', , imports = '', packages = '']) => [
      folder,
      { imports: words(imports.trim()), packages: words(packages.trim()) },
    ]),
  );
}

test('the table of folders says what the layer tool enforces', async () => {
  const { layers, homes } = (await import(
    pathToFileURL(join(root, 'test/product/style/layers.mjs')).href
  )) as {
    readonly layers: Record<string, string[]>;
    readonly homes: Record<string, string[]>;
  };
  const enforced = Object.entries(layers).map(([folder, imports]) => {
    const packages = Object.keys(homes).filter((name) => homes[name]?.includes(folder));
    return [folder, { imports, packages }];
  });
  assert.deepEqual(mapOfHouse(), Object.fromEntries(enforced));
});

test('the table of folders names the subfolders of each', () => {
  for (const [, folder = '', contents = ''] of rows) {
    const subfolders = readdirSync(join(root, 'src', folder), { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => `${name}/`);
    assert.deepEqual([...(contents.match(/[\w-]+\//g) ?? [])].sort(), subfolders.sort(), folder);
  }
});
