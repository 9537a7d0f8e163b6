import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../style/source-files.ts';
import { blocksOfDocument, documents, readDocument, recipes } from './documents.ts';
import { anchorsIn, linksIn, withoutCode } from './links.ts';

test('every JavaScript block in the docs is an exact copy of a tested file in examples/', () => {
  const tested = recipes();
  const blocks = documents()
    .flatMap(blocksOfDocument)
    .filter(({ language }) => language === 'js');
  assert.ok(blocks.length > 0);
  const others = blocks.filter(({ text }) => !tested.includes(`${text}\n`));
  assert.deepEqual(others, [], 'copy the text of an example');
});

test('every shell block in the docs is marked to be run by a test, or gives a reason not to run it', () => {
  const silent = documents()
    .flatMap(blocksOfDocument)
    .filter(({ language, use }) => /^(sh|console|bash)$/.test(language) && use.type === 'none')
    .map(({ file, line }) => `${file}:${line}`);
  assert.deepEqual(silent, [], 'put <!-- walk: name --> or <!-- not run: reason --> above it');
});

test('no page for a new user advises a command that may need root', () => {
  const pages = documents().filter((name) =>
    /^(README|docs\/(README|tour|teaching\/.*|guides\/test-suites)|\w+\/README)\.md$/.test(name),
  );
  assert.ok(pages.includes('docs/teaching/lab.md'));
  const needsRoot = /npm\s+link|npm\s+(i|install)\s[^`\n]*(--global|-g\b)|sudo\s+\w/;
  const advising = [...pages, 'starters/README.md.template'].filter((name) =>
    needsRoot.test(readDocument(name)),
  );
  assert.deepEqual(advising, []);
});

test('every repository path mentioned in the docs exists', () => {
  const missing = documents().flatMap((name) =>
    [...pathsIn(readDocument(name))]
      .filter((path) => !existsSync(join(root, path)))
      .map((path) => `${name}: ${path}`),
  );
  assert.deepEqual(missing, []);
});

test('every relative link in the docs points to an existing file', () => {
  const broken = documents().flatMap((name) =>
    linksOfDocument(name)
      .filter(({ file }) => !existsSync(join(root, file)))
      .map(({ file }) => `${name}: ${file}`),
  );
  assert.deepEqual(broken, []);
});

test('every #anchor link in the docs points to an existing heading', () => {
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

/**
 * Yields the repository paths that appear as inline code. Paths in src/README.md are not found, because that file
 * writes them without the `src/` prefix.
 */
function* pathsIn(text: string): Generator<string> {
  const outside = withoutCode(text);
  for (const [, path = ''] of outside.matchAll(/`((?:src|test|docs|bin)\/[\w./-]+)`/g)) yield path;
}
