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

// On Windows, these functions do nothing or abort the process if the path is not ASCII: rmSync in
// Node 23.0 to 24.13 (nodejs/node#56049), and cpSync in Node 22 and 24 (nodejs/node#61878). Use rm,
// cp, unlinkSync or copyFileSync.
test('code that runs on Windows avoids rmSync and cpSync, which fail there on non-ASCII paths', () => {
  const files = ['src', 'bin', 'starters', 'test/product/windows'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.[cm]?[jt]sx?$/.test(name))
      .map((name) => join(folder, name)),
  );
  const callers = [...files, 'test/helpers/resources.ts'].filter((file) =>
    /\b(rm|cp)Sync\b/.test(readFileSync(join(root, file), 'utf8')),
  );
  assert.deepEqual(callers, []);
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
