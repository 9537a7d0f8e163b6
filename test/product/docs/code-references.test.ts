/** Checks what the contributors' documents say about the code, and the sections that comments refer to. */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { root, sourceFiles } from '../style/source-files.js';
import { documents, readDocument } from './documents.js';
import { anchorsIn } from './links.js';

const guides = documents().filter((name) => /^(src|test|docs\/internals)\/|^CONTRIB/.test(name));

/** A guide names a path from its own folder, or from the root. */
function resolve(guide: string, path: string): string | undefined {
  return [join(dirname(guide), path), path].find((file) => existsSync(join(root, file)));
}

function declares(file: string, name: string): boolean {
  const topLevel = `(export )?(async )?(function\\*?|class|interface|type|const) ${name}\\b`;
  const member = `  (static |readonly |async |get )*\\*?#?${name}[(:?]`;
  return new RegExp(`^(${topLevel}|${member})`, 'm').test(readDocument(file));
}

test('every source file and folder that a guide for contributors names exists', () => {
  const missing = guides.flatMap((guide) =>
    [...readDocument(guide).matchAll(/`(\w[\w./-]*(?:\.tsx?|\.mjs|\.txt|\/))`/g)]
      .filter(([, path = '']) => !resolve(guide, path))
      .map(([, path]) => `${guide}: ${path}`),
  );
  assert.deepEqual(missing, []);
});

test('whatever a guide places as "`name` in `file`" is declared in that file', () => {
  const places = guides.flatMap((guide) =>
    [...readDocument(guide).matchAll(/`(\w+)`\sin\s`([\w./-]+\.tsx?)`/g)].map(
      ([, name = '', path = '']) => ({ guide, name, file: resolve(guide, path) }),
    ),
  );
  assert.ok(places.length > 100, `found ${places.length} places`);
  assert.deepEqual(
    places.filter(({ name, file }) => !file || !declares(file, name)),
    [],
  );
});

test('every section of a document that a comment refers to exists', () => {
  const references = ['src', 'test']
    .flatMap(sourceFiles)
    .flatMap((file) =>
      [...readDocument(file).matchAll(/\b(docs\/[\w/-]+\.md)#([\w-]+)/g)].map(
        ([, page = '', anchor = '']) => ({ file, page, anchor }),
      ),
    );
  assert.ok(references.length > 0);
  const broken = references.filter(
    ({ page, anchor }) => !anchorsIn(readDocument(page)).has(anchor),
  );
  assert.deepEqual(broken, []);
});
