import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root, sourceFiles } from './source-files.js';

test('only src/platform asks which system this is', () => {
  const files = sourceFiles('src').filter((file) =>
    /process\.platform|\bis(Windows|MacOs)\b|['`]\/proc\//.test(
      readFileSync(join(root, file), 'utf8'),
    ),
  );
  assert.ok(files.includes('src/platform/system.ts'));
  const others = files.filter((file) => !file.startsWith('src/platform/'));
  assert.deepEqual(others, []);
});
