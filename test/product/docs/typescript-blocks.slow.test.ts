/** The TypeScript in the documents, against the declarations of the library. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compile, programsIn } from './compile-blocks.js';
import { blocksOfDocument, documents } from './documents.js';
import { blocksOf } from './markdown.js';

test('every TypeScript block of the documents compiles under strict', () => {
  const programs = documents().flatMap((name) => programsIn(blocksOfDocument(name)));
  assert.ok(programs.length > 0);
  assert.deepEqual(programs.flatMap(compile), []);
});

test('a block that does not compile is found, with its line', () => {
  const text = '```ts\nconst a: number = 1;\nconst b: string = a;\n```';
  const [complaint = ''] = programsIn(blocksOf('a.md', text)).flatMap(compile);
  assert.match(complaint, /^a\.md:3 TS2322: /);
});
