/**
 * Tests the expansion of `~` in paths, and folders literally named `~` that earlier releases
 * created.
 */

import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { choosePath, userPath } from '../../../src/node/platform/index.ts';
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

test("~ in a path is not expanded if a folder literally named ~ already holds a node's data", (t) => {
  const folder = temporaryFolder(t);
  const [literal, intended] = [join(folder, '~'), join(folder, 'home')];
  const warnings: string[] = [];
  const choose = () => choosePath(literal, intended, { warn: (text) => warnings.push(text) });
  for (const path of [literal, intended]) mkdirSync(path);
  assert.equal(choose(), intended);
  assert.equal(warnings.length, 0);
  writeFileSync(join(literal, 'node.json'), '');
  assert.equal(choose(), resolve(literal));
  assert.match(warnings.join(), /^using ".*~", which already exists; move it to ".*home"/);
  writeFileSync(join(intended, 'node.json'), '');
  assert.throws(choose, {
    code: 'LETO_BAD_OPTION',
    message: /^both ".*~" and ".*home" are in use/,
  });
});
