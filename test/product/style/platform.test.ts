import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root, sourceFiles } from './source-files.ts';

test('only src/node/platform checks which operating system is running', () => {
  const files = sourceFiles('src').filter((file) =>
    /process\.platform|\bis(Windows|MacOs)\b|['`]\/proc\//.test(
      readFileSync(join(root, file), 'utf8'),
    ),
  );
  assert.ok(files.includes('src/node/platform/system.ts'));
  const others = files.filter((file) => !file.startsWith('src/node/platform/'));
  assert.deepEqual(others, []);
});

test('no example uses port 5000 or 7000, which macOS reserves for AirPlay', () => {
  const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => join('docs', name));
  const files = [...sourceFiles('src'), ...pages, 'README.md'].filter((file) =>
    /(port|-p|--web) [57]000\b|\S:[57]000\b/.test(readFileSync(join(root, file), 'utf8')),
  );
  assert.deepEqual(files, []);
});
