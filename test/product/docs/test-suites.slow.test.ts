/** Runs the set-ups and recipes of the guide to test suites in Vitest and Jest, with the files as the guide prints them. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { promisify } from 'node:util';
import { temporaryFolder } from '../../helpers/resources.js';
import { root } from '../style/source-files.js';
import { blocksOfDocument } from './documents.js';

const packages = {
  'leto-cluster': root,
  ioredis: join(root, 'node_modules/ioredis'),
  vitest: join(root, 'test/node_modules/vitest'),
  jest: join(root, 'test/node_modules/jest'),
};
const commands = {
  vitest: [join(packages.vitest, 'vitest.mjs'), 'run'],
  jest: [join(packages.jest, 'bin/jest.js')],
};
type Runner = keyof typeof commands;

/** Writes the guide's files for `name` into a new project. Returns a function that runs it, and resolves with its output. */
function createProject(
  t: TestContext,
  runner: Runner,
  name: string,
  more: Record<string, string> = {},
) {
  const cwd = temporaryFolder(t, 'suite');
  const printed = blocksOfDocument('docs/guides/test-suites.md').flatMap(({ use, text }) =>
    use.type === 'file' && use.path.startsWith(`${name}/`)
      ? [[use.path.slice(name.length + 1), text]]
      : [],
  );
  const files = { 'package.json': '{}', ...Object.fromEntries(printed), ...more };
  for (const [file, text] of Object.entries(files)) writeFileSync(join(cwd, file), String(text));
  mkdirSync(join(cwd, 'node_modules'));
  for (const [each, path] of Object.entries(packages))
    symlinkSync(path, join(cwd, 'node_modules', each), 'junction');
  const env = { ...process.env, LETO_CLUSTER_HOME: join(cwd, 'home'), TMPDIR: cwd, NO_COLOR: '1' };
  return async (...flags: string[]) => {
    const run = promisify(execFile)(process.execPath, [...commands[runner], ...flags], {
      cwd,
      env,
    });
    const { stdout, stderr } = await run.catch((error) => assert.fail(error.stdout + error.stderr));
    return stdout + stderr;
  };
}

const imports = {
  vitest: `import { existsSync, writeFileSync } from 'node:fs';
    import { expect, test } from 'vitest';
    import { cluster, redis } from './cluster.js';`,
  jest: `const { existsSync, writeFileSync } = require('node:fs');
    const redis = new (require('ioredis').Redis)(process.env.REDIS_URL).on('error', () => {});
    afterAll(() => redis.disconnect());`,
};

/** Two test files that pass only if they run at the same time, and each on a cluster of its own. */
function parallelFiles(runner: Runner): Record<string, string> {
  const file = (own: string, other: string) => `${imports[runner]}
    test('${own} has a cluster to itself', async () => {
      await redis.set('${own}', 1);
      writeFileSync('${own}', '');
      while (!existsSync('${other}')) await new Promise((resolve) => setTimeout(resolve, 20));
      expect(await redis.keys('*')).toEqual(['${own}']);
      const closed = new Promise((resolve) => redis.once('close', resolve));
      await cluster.kill('leader');
      await closed;
      expect(await redis.get('${own}')).toBe('1');
    });
    test('the next test starts afresh', async () => expect(await redis.dbsize()).toBe(0));`;
  return { 'a.test.js': file('a', 'b'), 'b.test.js': file('b', 'a') };
}

test("the guide's Vitest files pass in two runs at once, which use the same cluster name", async (t) => {
  const run = createProject(t, 'vitest', 'vitest');
  for (const output of await Promise.all([run(), run()])) {
    assert.match(output, /Tests +5 passed/);
    assert.doesNotMatch(output, /Warning: (reset|loseNextReply)/);
  }
});

test("the guide's Jest files pass", async (t) => {
  const output = await createProject(t, 'jest', 'jest')();
  assert.match(output, /Tests: +2 passed/);
  assert.doesNotMatch(output, /LetoWarning/);
});

for (const runner of ['vitest', 'jest'] as const)
  test(`the guide's parallel set-up gives each worker of ${runner} its own cluster`, async (t) => {
    const output = await createProject(t, runner, `${runner}-parallel`, parallelFiles(runner))();
    assert.match(output, /Tests:? +4 passed/);
    assert.doesNotMatch(output, /LetoWarning/);
  });

test('reset() warns in the output of both runners when files share a cluster in parallel', async (t) => {
  const file = (own: string, other: string) => `
    const { existsSync, writeFileSync } = require('node:fs');
    const meet = async (step) => {
      writeFileSync('${own}' + step, '');
      while (!existsSync('${other}' + step)) await new Promise((resolve) => setTimeout(resolve, 20));
    };
    test('shares', async () => {
      const cluster = await require('leto-cluster').connectCluster({ name: 'shared' });
      await meet(1);
      await cluster.reset();
      await meet(2);
      await cluster.close();
    });`;
  const files = { 'one.test.js': file('a', 'b'), 'two.test.js': file('b', 'a') };
  for (const [runner, ...flags] of [
    ['vitest', '--globals', '--fileParallelism', '--pool=threads'],
    ['jest', '--no-cache'],
  ] as const) {
    const run = createProject(t, runner, runner, files);
    const output = await run('one.test', 'two.test', '--maxWorkers=2', ...flags);
    assert.match(
      output,
      /LetoWarning: reset\(\) .* another process or thread is connected/,
      runner,
    );
  }
});
