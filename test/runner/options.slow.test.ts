/** Tests the options that our test runner shares with `node --test`, by running it on small projects. */

import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { root } from '../product/style/source-files.ts';
import { passes, project, start } from './small-project.ts';

const animals = {
  'raft/a': "test('a cat', () => {}); test('a dog', () => { throw new Error('barks'); });",
  'raft/b': "test('a bird', () => {});",
  'raft/c': "describe('cats', () => { test('a lion', () => {}); });",
  'e2e/d': "test('a fish', { only: process.execArgv.includes('--test-only') }, () => {});",
};

/** Runs the test runner, and returns its exit code and the result line of each test file, without the duration. */
async function verdicts(t: TestContext, folder: string, ...args: string[]) {
  const { code, output } = await start(t, folder, args).ended;
  const lines = [...output.matchAll(/^\d\/\d (\w+) .* test\/(\S+)\.test\.ts (.*)/gm)];
  return [code, ...lines.map((match) => match.slice(1).join(' ')).sort()];
}

test('--help lists the options, and an invalid option exits with code 2 before any test runs', async (t) => {
  const folder = project(t, animals);
  for (const [args, expectedCode, text] of [
    [['--help'], 0, /^Usage: npm test -- .*--test-name-pattern.*--watch.*--inspect-brk/s],
    [['--wacth'], 2, /^error: unknown option '--wacth'\n\(Did you mean --watch\?\)/],
    [['--test-name-pattern'], 2, /^error: .* argument missing/],
    [['--test-name-pattern=('], 2, /^error: .* Invalid regular expression/],
    [['--inspect-thread=x'], 2, /^error: .* a port or host:port/],
  ] as const) {
    const { code, output } = await start(t, folder, [...args]).ended;
    assert.match(output, text);
    assert.equal(code, expectedCode);
  }
});

test('tests excluded by a filter neither fail nor count as skipped', async (t) => {
  const folder = project(t, animals);
  const cats = [0, 'ok raft/a (1 passed)', 'ok raft/c (1 passed)'];
  assert.deepEqual(await verdicts(t, folder, '--test-name-pattern=cat|lion'), cats);
  const twice = ['--test-name-pattern', '/A CAT/i', '--test-name-pattern', 'cats|lion', 'raft'];
  assert.deepEqual(await verdicts(t, folder, ...twice), cats);
  assert.deepEqual(await verdicts(t, folder, '--test-only'), [0, 'ok e2e/d (1 passed)']);
  assert.deepEqual(await verdicts(t, folder, '--test-skip-pattern', 'dog|bird|fish'), cats);
});

test('a filter that matches no test fails the run, and a file that fails to load is reported despite any filter', async (t) => {
  const { code, output } = await start(t, project(t, animals), ['--test-name-pattern=cow']).ended;
  assert.deepEqual([code, output], [1, 'no test matches, in 4 chosen files\n']);
  const broken = project(t, { 'raft/a': passes, 'raft/b': "throw new Error('at the top');" });
  for (const filter of ['--test-name-pattern=cow', '--test-only'])
    assert.deepEqual(await verdicts(t, broken, filter), [1, 'FAIL raft/b (1 failed)'], filter);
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

test('--watch rebuilds and reruns after each change, including after a syntax error or during a run', async (t) => {
  const folder = project(t, { 'raft/a': '' });
  const write = (path: string, code: string) => writeFileSync(join(folder, path), code);
  const writeTest = (code: string) =>
    write('test/raft/a.test.ts', `import { test } from 'node:test';\n${code}`);
  write(
    'tools/transpile.mjs',
    `import '${new URL('../../tools/transpile.mjs', import.meta.url)}';`,
  );
  write('tools/bundle.mjs', "console.log('bundled');");
  mkdirSync(join(folder, 'test/runner'));
  write('test/runner/run-tests.ts', `import '${new URL('run-tests.ts', import.meta.url)}';`);
  writeTest('const =');
  const run = start(t, folder, ['test', '--watch'], {}, join(root, 'tools/run.mjs'));
  await run.printed(/Expected identifier.*Waiting for changes/s);
  writeTest("test('spins', () => { console.log('spinning'); for (;;); });");
  await run.printed(/a\.test\.ts has changed.*bundled.*spinning/s);
  writeTest(passes);
  await run.printed(/bundled.*1 passed, 0 failed, 0 skipped\nWaiting for changes/s);
  run.child.kill('SIGINT');
  assert.equal((await run.ended).code, 130);
});
