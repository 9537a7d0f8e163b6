/** Tests the file helpers against the behaviour of Windows, macOS and their file managers. */

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { test } from 'node:test';
import {
  checkPathNames,
  createFolder,
  deleteFile,
  deleteFolder,
  deleteFolderIfEmpty,
  isClutter,
  pathExists,
  renamePath,
  renamePathSync,
} from '../../../src/node/platform/index.ts';
import { deviceOf } from '../../../src/node/platform/special-paths.ts';
import { isFromNpx, isOnPath, shellWord } from '../../../src/node/platform/typed-commands.ts';
import { writeWhole } from '../../../src/node/platform/write-whole.ts';
import { failCalls } from '../../helpers/failing-files.ts';
import { temporaryFolder } from '../../helpers/resources.ts';

test('renames and deletes are retried while another program briefly locks the file', async (t) => {
  const folder = temporaryFolder(t);
  const at = (name: string) => join(folder, name);
  writeFileSync(at('held-1'), 'text');
  mkdirSync(at('held-folder'));
  const path = /held-/;
  const held = failCalls(t, { call: 'renameSync', code: 'EPERM', path, times: 2 });
  await renamePath(at('held-1'), at('held-2'));
  held.end();
  failCalls(t, { call: 'renameSync', code: 'EACCES', path, times: 1 });
  renamePathSync(at('held-2'), at('held-3'));
  assert.equal(readFileSync(at('held-3'), 'utf8'), 'text');
  const busy = failCalls(t, { call: 'unlinkSync', code: 'EBUSY', path, times: 1 });
  await deleteFile(at('held-3'));
  busy.end();
  assert.deepEqual([held.count, busy.count], [2, 1]);
  failCalls(t, { call: 'rm', code: 'ENOTEMPTY', path, times: 1 });
  await deleteFolder(at('held-folder'));
  assert.deepEqual(readdirSync(folder), []);
});

test('a rename that fails with EIO is not retried', async (t) => {
  const failing = failCalls(t, { call: 'renameSync', code: 'EIO', path: /^from$/ });
  await assert.rejects(renamePath('from', 'to'), { code: 'EIO' });
  assert.equal(failing.count, 1);
});

test('pathExists throws on a permission error instead of returning false', (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'file'), '');
  assert.equal(pathExists(join(folder, 'file', 'below')), false);
  failCalls(t, { call: 'statSync', code: 'EPERM', path: /hidden$/ });
  assert.throws(() => pathExists(join(folder, 'hidden')), { code: 'EPERM' });
});

test('createFolder succeeds even if the parent folder cannot be opened for syncing', async (t) => {
  const folder = join(temporaryFolder(t), 'write-only', 'data');
  const denied = failCalls(t, { call: 'open', code: 'EACCES', path: /write-only$/ });
  assert.equal(await createFolder(folder, { isDurable: true }), true);
  assert.equal(denied.count, process.platform === 'win32' ? 0 : 1);
  assert.equal(await createFolder(folder), false);
});

test('createFolder rejects with ENOENT for a folder on a drive that does not exist', async (t) => {
  t.mock.method(await import('node:fs').then((fs) => fs.default), 'existsSync', () => false);
  const missing = [
    failCalls(t, { call: 'mkdir', code: 'ENOENT', path: /./ }),
    failCalls(t, { call: 'statSync', code: 'ENOENT', path: /./ }),
  ];
  await assert.rejects(createFolder('data'), { code: 'ENOENT' });
  t.mock.restoreAll();
  for (const each of missing) each.end();
});

test('isClutter matches files left by file managers and file systems, such as .DS_Store', () => {
  const clutter = ['.DS_Store', '._n1', 'Thumbs.db', 'Desktop.ini', 'lost+found', '.Trash-1000'];
  const content = ['n1', 'cluster.json', '.git', '.env', '_n1', 'notes.DS_Store', '.trashy'];
  assert.deepEqual([...clutter, ...content].filter(isClutter), clutter);
});

test('deleteFolderIfEmpty ignores files such as .DS_Store, but keeps a folder with user files', async (t) => {
  for (const [own, stays] of [
    [null, false],
    ['notes.txt', true],
    ['lost+found/#12', true],
  ] as const) {
    const folder = join(temporaryFolder(t), 'data');
    mkdirSync(join(folder, 'lost+found'), { recursive: true });
    for (const name of ['.DS_Store', own ?? 'Thumbs.db']) writeFileSync(join(folder, name), '');
    await deleteFolderIfEmpty(folder);
    assert.equal(existsSync(join(folder, own ?? '')), stays, `${own}`);
  }
});

test('path names that are invalid on Windows are rejected only on Windows', () => {
  const refused = ['C:\\a\\con', 'NUL.txt', 'aux/n1', 'C:\\data.', 'a \\b', 'C:\\10:30', 'why?'];
  for (const path of refused) {
    assert.throws(() => checkPathNames(path, true), /Windows does not allow the name/, path);
    checkPathNames(path, false);
  }
  const allowed = ['C:\\', 'c:/console/null', 'D:data', '..\\..\\a.b', '.', '\\\\host\\c$\\com10'];
  for (const path of [...allowed, '\\\\?\\C:\\data']) checkPathNames(path, true);
});

test('/dev/null and /dev/stdout are recognized on every platform, and NUL only on Windows', () => {
  const paths = ['/dev/null', '/dev/stdout', 'NUL', 'null'];
  const devicesOn = (onWindows: boolean) => paths.map((path) => deviceOf(path, onWindows));
  assert.deepEqual(devicesOn(true), ['null', 'stdout', 'null', undefined]);
  assert.deepEqual(devicesOn(false), ['null', 'stdout', undefined, undefined]);
});

test('writeWhole replaces a file completely or not at all, and leaves no other file', async (t) => {
  const folder = temporaryFolder(t);
  const path = join(folder, 'report');
  for (const text of ['first', 'second']) await writeWhole(path, text);
  failCalls(t, { call: 'renameSync', code: 'ENOSPC', path: /report/ });
  await assert.rejects(writeWhole(path, 'third'), { code: 'ENOSPC' });
  assert.deepEqual([readdirSync(folder), readFileSync(path, 'utf8')], [['report'], 'second']);
});

test('a suggested command quotes a path only where the shell needs it', () => {
  for (const [word, onUnix, onWindows] of [
    ['./für-1/a_b:c', './für-1/a_b:c', './für-1/a_b:c'],
    ['C:\\a', "'C:\\a'", 'C:\\a'],
    ["ann's data", "'ann'\\''s data'", '"ann\'s data"'],
    ['', "''", '""'],
  ] as const)
    assert.deepEqual([shellWord(word, false), shellWord(word, true)], [onUnix, onWindows]);
});

test('a program counts as on the PATH only outside the folders that npm adds', (t) => {
  const { PATH } = process.env;
  t.after(() => Object.assign(process.env, { PATH }));
  const folder = temporaryFolder(t);
  const added = join(folder, 'node_modules');
  mkdirSync(added);
  for (const path of [join(folder, 'global'), join(added, 'local')]) writeFileSync(path, '');
  process.env.PATH = [added, folder].join(delimiter);
  assert.deepEqual(['global', 'local', 'missing'].filter(isOnPath), ['global']);
});

test('a package counts as started by npx only in its cache, and only if it came from a registry', (t) => {
  const isFromNpxWith = (cache: string, source: string) => {
    const project = join(temporaryFolder(t), cache, '0a1b');
    mkdirSync(project, { recursive: true });
    writeFileSync(
      join(project, 'package.json'),
      JSON.stringify({ dependencies: { tool: source } }),
    );
    return isFromNpx(join(project, 'node_modules', 'tool'));
  };
  assert.equal(isFromNpxWith('_npx', '^0.6.0'), true);
  assert.equal(isFromNpxWith('_npx', 'file:../tool-0.6.0.tgz'), false);
  assert.equal(isFromNpxWith('projects', '^0.6.0'), false);
});
