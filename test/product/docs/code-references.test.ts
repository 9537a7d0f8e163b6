/**
 * Checks that the files and names in the contributor guides exist, and that the doc sections cited
 * in source comments exist.
 */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { root, sourceFiles } from '../style/source-files.ts';
import { documents, readDocument } from './documents.ts';
import { anchorsIn } from './links.ts';

const guides = documents().filter((name) => /^(src|test|docs\/internals)\/|^CONTRIB/.test(name));

/**
 * Resolves a path in a guide, which is relative to the guide's folder or to the repository root.
 */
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

test('when a contributor guide says "`name` in `file`", that file declares the name', () => {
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

test('each link from a source comment to a section of the manual points to an existing heading', () => {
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
