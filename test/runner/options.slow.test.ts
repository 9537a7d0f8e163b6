/** Tests the options of the test runner, by running it on small projects. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { project, start } from './small-project.ts';

const animals = {
  'raft/a': "test('a cat', () => {}); test('a dog (loud)', () => { throw new Error('barks'); });",
  'raft/b': "test('a bird', () => {});",
};

test('--help lists the options, and an invalid option exits with code 2 before any test runs', async (t) => {
  const folder = project(t, animals);
  for (const [args, expectedCode, text] of [
    [['--help'], 0, /^Usage: npm test -- .*--slow.*node --test --watch/s],
    [['--slwo'], 2, /^error: unknown option '--slwo'\n\(Did you mean --slow\?\)/],
    [['--without'], 2, /^error: .* argument missing/],
  ] as const) {
    const { code, output } = await start(t, folder, [...args]).ended;
    assert.match(output, text);
    assert.equal(code, expectedCode);
  }
});

test('a test that is left out neither fails nor counts as skipped', async (t) => {
  const args = ['a dog (loud)', 'a bird', 'cat'].flatMap((title) => ['--without', title]);
  const { code, output } = await start(t, project(t, animals), args).ended;
  assert.match(output, /\n1 passed, 0 failed, 0 skipped\n$/);
  assert.equal(code, 0);
});

test('a choice of no files fails the run', async (t) => {
  const { code, output } = await start(t, project(t, animals), ['--nightly']).ended;
  assert.deepEqual([code, output], [2, 'no test file matches\n']);
});

test("tests inherit the user's NODE_OPTIONS, and their output is shown", async (t) => {
  const folder = project(t, { 'raft/a': "test('a', () => console.log(process.title));" });
  const { code, output } = await start(t, folder, [], { NODE_OPTIONS: '--title=mine' }).ended;
  assert.match(output, /^printed by test\/raft\/a\.test\.ts:\nmine\n/m);
  assert.equal(code, 0);
});

test('when a test in product/releases fails, the runner advises fixing the code instead of rewriting the fixtures', async (t) => {
  const folder = project(t, { 'product/releases/a': "test('a', () => { throw new Error(); });" });
  assert.match((await start(t, folder).ended).output, /Fix the code, and never rewrite/);
});
