/** Compiles the TypeScript blocks of the docs against the library's type declarations. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compile, programsIn } from './compile-blocks.ts';
import { blocksOfDocument, documents } from './documents.ts';
import { blocksOf } from './markdown.ts';

test('every TypeScript block in the docs compiles in strict mode', () => {
  const programs = documents().flatMap((name) => programsIn(blocksOfDocument(name)));
  assert.ok(programs.length > 0);
  assert.deepEqual(programs.flatMap(compile), []);
});

test('a type error in a TypeScript block is reported with its line in the Markdown file', () => {
  const text = '```ts\nconst a: number = 1;\nconst b: string = a;\n```';
  const [complaint = ''] = programsIn(blocksOf('a.md', text)).flatMap(compile);
  assert.match(complaint, /^a\.md:3 TS2322: /);
});
