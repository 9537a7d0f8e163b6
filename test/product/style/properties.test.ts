import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root, sourceFiles } from './source-files.ts';

test('every property is awaited, because its test would otherwise end before the verdict', () => {
  const calls = sourceFiles('test').flatMap((file) =>
    [...readFileSync(join(root, file), 'utf8').matchAll(/(await )?fc\.assert\(/g)].map(
      ([, awaited]) => ({ file, awaited }),
    ),
  );
  assert.ok(calls.length > 0);
  assert.deepEqual(
    calls.filter(({ awaited }) => !awaited),
    [],
  );
});
