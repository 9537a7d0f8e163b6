import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../style/source-files.js';
import { blocksOfDocument, documents, readDocument, recipes } from './documents.js';
import { anchorsIn, linksIn, withoutCode } from './links.js';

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
    linksOfDocument(name)
      .filter(({ file }) => !existsSync(join(root, file)))
      .map(({ file }) => `${name}: ${file}`),
  );
  assert.deepEqual(broken, []);
});

test('every link to a heading of a document leads to that heading', () => {
  const anchors = new Map(documents().map((name) => [name, anchorsIn(readDocument(name))]));
  const broken = documents().flatMap((name) =>
    linksOfDocument(name)
      .filter(({ file, anchor }) => anchors.get(file)?.has(anchor) === false)
      .map(({ file, anchor }) => `${name}: ${file}#${anchor}`),
  );
  assert.deepEqual(broken, []);
});

test('the index of the manual lists every page', () => {
  const index = 'docs/README.md';
  const listed = [index, ...linksOfDocument(index).map(({ file }) => file)];
  const unlisted = documents().filter((name) => name.startsWith('docs/') && !listed.includes(name));
  assert.deepEqual(unlisted, []);
});

function linksOfDocument(name: string) {
  return linksIn(name, readDocument(name));
}

/** Paths in code marks, from the root; src/README.md names the files of src without it. */
function* pathsIn(text: string): Generator<string> {
  const outside = withoutCode(text);
  for (const [, path = ''] of outside.matchAll(/`((?:src|test|docs|bin)\/[\w./-]+)`/g)) yield path;
}
