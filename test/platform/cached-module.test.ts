/** A module runs the same with its code cache, without one, and with one that is damaged or out of date. */

import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { loadCachedModule } from '../../src/platform/index.js';
import { temporaryFolder } from '../helpers/resources.js';

function writeModule(path: string, word: string): void {
  writeFileSync(path, `module.exports = () => require('node:path').basename('a/${word}');`);
}

function newModule(t: TestContext): string {
  const path = join(temporaryFolder(t), 'code.cjs');
  writeModule(path, 'one');
  return path;
}

function run(path: string): string {
  const { exports, saveCache } = loadCachedModule<() => string>(path);
  const result = exports();
  saveCache();
  return result;
}

test('the cache is written once, and used from then on', (t) => {
  const path = newModule(t);
  assert.equal(run(path), 'one');
  const { ino } = statSync(`${path}.cache`);
  assert.equal(run(path), 'one');
  assert.equal(statSync(`${path}.cache`).ino, ino);
});

test('other code of the same length does not get the old cache', (t) => {
  const path = newModule(t);
  run(path);
  writeModule(path, 'two');
  assert.equal(run(path), 'two');
});

test('a damaged cache is replaced', (t) => {
  const path = newModule(t);
  run(path);
  const sound = readFileSync(`${path}.cache`);
  for (const damaged of [Buffer.alloc(0), sound.subarray(0, 99), Buffer.from(sound).fill(7, 90)]) {
    writeFileSync(`${path}.cache`, damaged);
    assert.equal(run(path), 'one');
    assert.notDeepEqual(readFileSync(`${path}.cache`), damaged);
  }
});

test('a cache that cannot be written leaves nothing behind', (t) => {
  const path = newModule(t);
  mkdirSync(`${path}.cache`);
  assert.equal(run(path), 'one');
  assert.deepEqual(readdirSync(dirname(path)).sort(), ['code.cjs', 'code.cjs.cache']);
});
