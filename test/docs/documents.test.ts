import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { root } from '../style/source-files.js';
import { blocksOfDocument, documents, readDocument, recipes } from './documents.js';

test('a recipe in a document is word for word the one that is tested', () => {
  const tested = recipes();
  const blocks = documents()
    .flatMap(blocksOfDocument)
    .filter(({ language }) => language === 'js');
  assert.ok(blocks.length > 0);
  const others = blocks.filter(({ text }) => !tested.includes(`${text}\n`));
  assert.deepEqual(others, [], 'copy the text of an example');
});

test('every shell block of the documents is walked, or says why not', () => {
  const silent = documents()
    .flatMap(blocksOfDocument)
    .filter(({ language, use }) => /^(sh|console|bash)$/.test(language) && use.type === 'none')
    .map(({ file, line }) => `${file}:${line}`);
  assert.deepEqual(silent, [], 'put <!-- walk: name --> or <!-- not run: reason --> above it');
});

test('every file of the project that a document names is there', () => {
  const missing = documents().flatMap((name) =>
    [...pathsIn(readDocument(name))]
      .filter((path) => !existsSync(join(root, path)))
      .map((path) => `${name}: ${path}`),
  );
  assert.deepEqual(missing, []);
});

test('every link of a document leads to a file', () => {
  const broken = documents().flatMap((name) =>
    [...readDocument(name).matchAll(/\]\(([^)#\s]+)[^)]*\)/g)]
      .map(([, target = '']) => target)
      .filter((target) => !/^[a-z]+:/.test(target))
      .filter((target) => !existsSync(join(root, dirname(name), target)))
      .map((target) => `${name}: ${target}`),
  );
  assert.deepEqual(broken, []);
});

/** Paths in code marks, from the root; src/README.md names the files of src without it. */
function* pathsIn(text: string): Generator<string> {
  const outside = text.replace(/^```[\s\S]*?^```$/gm, '');
  for (const [, path = ''] of outside.matchAll(/`((?:src|test|docs|bin)\/[\w./-]+)`/g)) yield path;
}
