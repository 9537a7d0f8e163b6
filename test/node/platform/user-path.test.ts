/**
 * Tests the expansion of `~` in paths, and folders literally named `~` that earlier releases
 * created.
 */

import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { userPath } from '../../../src/node/platform/index.ts';
import { temporaryFolder } from '../../helpers/resources.ts';

test('userPath expands only a leading ~, $HOME or Windows equivalent to the home folder', () => {
  for (const home of ['~', '$HOME', `\${HOME}`, '%USERPROFILE%', '$env:USERPROFILE']) {
    assert.equal(userPath(home), homedir());
    for (const rest of ['/a/b', '\\a\\b'])
      assert.equal(userPath(home + rest), join(homedir(), 'a', 'b'));
  }
  for (const path of ['data', './~/a', '~a', 'a/~', '$HOMER/a', ''])
    assert.equal(userPath(path), path);
});

test('a path with ~ is refused if a folder literally named ~ holds data there', (t) => {
  const before = process.cwd();
  t.after(() => process.chdir(before));
  process.chdir(temporaryFolder(t));
  mkdirSync('~/data', { recursive: true });
  assert.equal(userPath('~/data'), join(homedir(), 'data'));
  writeFileSync('~/data/node.json', '');
  const message = /^~\/data means ".*data", but ".*~.data" exists; write the full path/;
  assert.throws(() => userPath('~/data'), { code: 'LETO_BAD_OPTION', message });
  assert.equal(userPath('./~/data'), './~/data');
});
