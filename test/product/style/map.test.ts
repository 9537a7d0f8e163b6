/** Compares src/README.md with the folders that exist, and with the rules of layers.mjs. */

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { root } from './source-files.ts';

type Lists = Record<string, string[]>;

const rules: { groups: Record<string, Lists>; homes: Lists; subfolders: Lists } = await import(
  pathToFileURL(join(root, 'test/product/style/layers.mjs')).href
);
const text = readFileSync(join(root, 'src/README.md'), 'utf8');
const rows = [...text.matchAll(/^\| `(\w+\/\w+)` \| ([^|]+) \|([^|]+)\|$/gm)];

function foldersIn(...path: string[]): string[] {
  return readdirSync(join(root, ...path), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort();
}

test('layers.mjs and the diagram in src/README.md list every folder of src', () => {
  assert.deepEqual(Object.keys(rules.groups).sort(), foldersIn('src'));
  for (const [group, folders] of Object.entries(rules.groups)) {
    assert.deepEqual(Object.keys(folders).sort(), foldersIn('src', group));
    assert.match(text, new RegExp(`^${group} .*  ${Object.keys(folders).join(' ')}$`, 'm'));
  }
});

test('the table in src/README.md lists every folder with the npm packages that it may import', () => {
  const enforced = Object.entries(rules.groups).flatMap(([group, folders]) =>
    Object.keys(folders).map((folder) => {
      const packages = Object.keys(rules.homes).filter((name) =>
        rules.homes[name]?.includes(folder),
      );
      return [`${group}/${folder}`, packages.join(', ')];
    }),
  );
  assert.deepEqual(
    rows.map(([, folder, , packages = '']) => [folder, packages.trim()]),
    enforced,
  );
});

test("the table in src/README.md lists every folder's subfolders in dependency order", () => {
  for (const [, folder = '', contents = ''] of rows) {
    const named = [...(contents.match(/[\w-]+(?=\/)/g) ?? [])];
    const existing = foldersIn('src', folder);
    assert.deepEqual(named.toSorted(), existing, folder);
    const order = rules.subfolders[basename(folder)]?.filter((name) => existing.includes(name));
    if (order) assert.deepEqual(named, order, folder);
  }
});
