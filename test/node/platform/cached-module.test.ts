/**
 * Tests that a module behaves the same with a valid V8 code cache, with none, and with one that is damaged or out of
 * date.
 */

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { loadCachedModule } from '../../../src/node/platform/index.ts';
import { temporaryFolder } from '../../helpers/resources.ts';

function writeModule(path: string, word: string): void {
  writeFileSync(path, `module.exports = () => require('node:path').basename('a/${word}');`);
}

function newModule(t: TestContext): string {
  const path = join(temporaryFolder(t), 'code.cjs');
  writeModule(path, 'one');
  return path;
}

function run(path: string, phase: 'used' | 'loaded' = 'used'): string {
  const { exports, saveCache } = loadCachedModule<() => string>(path);
  const result = exports();
  saveCache(phase);
  return result;
}

function cachesOf(path: string): string[] {
  const files = readdirSync(dirname(path)).map((name) => join(dirname(path), name));
  return files.filter((file) => file !== path);
}

test("a module's V8 code cache files are not rewritten by later runs", (t) => {
  const path = newModule(t);
  const files = () => cachesOf(path).map((file) => statSync(file).ino);
  run(path, 'loaded');
  assert.equal(run(path), 'one');
  const written = files();
  assert.equal(written.length, 2);
  assert.deepEqual([run(path), run(path, 'loaded')], ['one', 'one']);
  assert.deepEqual(files(), written);
});

test("a module's code cache is not used after its source changes, even if the source's length is unchanged", (t) => {
  const path = newModule(t);
  run(path);
  writeModule(path, 'two');
  assert.equal(run(path), 'two');
});

test('a damaged code cache file is replaced', (t) => {
  const path = newModule(t);
  run(path);
  const [cache = ''] = cachesOf(path);
  const sound = readFileSync(cache);
  for (const damaged of [Buffer.alloc(0), sound.subarray(0, 99), Buffer.from(sound).fill(7, 90)]) {
    writeFileSync(cache, damaged);
    assert.equal(run(path), 'one');
    assert.notDeepEqual(readFileSync(cache), damaged);
  }
});

test("a failure to write a module's code cache is ignored", (t) => {
  const path = newModule(t);
  const { exports, saveCache } = loadCachedModule<() => string>(path);
  rmSync(dirname(path), { recursive: true });
  saveCache('used');
  assert.deepEqual([exports(), existsSync(dirname(path))], ['one', false]);
});
