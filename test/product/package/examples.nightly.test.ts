/** Installs the packed package in a new project for each example, as a user would, and runs its tests. */

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { before, describe, type TestContext, test } from 'node:test';
import { fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { root } from '../style/source-files.ts';
import { executeLine, offline, pack } from './packed.ts';

const commandMsMax = 300_000;

const folder = temporaryFolder(fileScope(), 'examples');
const examples = readdirSync(join(root, 'examples')).filter((name) =>
  existsSync(join(root, 'examples', name, 'package.json')),
);
let tarball: string;

async function projectOf(t: TestContext, example: string): Promise<string> {
  const cwd = temporaryFolder(t, 'example');
  await cp(join(root, 'examples', example), cwd, { recursive: true });
  return cwd;
}

/** Resolves with all that the command printed. */
async function run(cwd: string, line: string): Promise<string> {
  const env = { ...process.env, LETO_CLUSTER_HOME: join(cwd, 'home'), NO_COLOR: '1' };
  const { stdout, stderr } = await executeLine(line, { cwd, env, timeout: commandMsMax }).catch(
    ({ message, stdout }) => assert.fail(`${message}\n${stdout}`),
  );
  return stdout + stderr;
}

async function install(cwd: string): Promise<void> {
  await run(cwd, `npm install --prefer-offline --no-audit --no-fund "${tarball}"`);
}

async function installAndTest(cwd: string): Promise<void> {
  await install(cwd);
  assert.doesNotMatch(await run(cwd, 'npm test'), /\wWarning\b|\(node:\d+\)/);
}

/** Writes two test files with the same `body`, in which `await meet(step)` waits until the other has got as far. */
function addFilesThatMeet(cwd: string, body: string): void {
  for (const [own, other] of ['ab', 'ba']) {
    const text = `test('${own} meets ${other}', async () => {
      const own = '${own}';
      const { existsSync, writeFileSync } = require('node:fs');
      const meet = async (step) => {
        writeFileSync(own + step, '');
        while (!existsSync('${other}' + step)) await new Promise((resolve) => setTimeout(resolve, 20));
      };
      ${body}
    });`;
    writeFileSync(join(cwd, `meeting-${own}.test.js`), text);
  }
}

const runners = {
  vitest: 'npx vitest run --globals --fileParallelism',
  jest: 'npx jest --no-cache',
};

describe('the example projects, installed with the packed package', { skip: offline() }, () => {
  before(async () => {
    tarball = await pack(folder);
  });

  for (const example of examples)
    test(`the ${example} example passes its tests with the packed package`, async (t) =>
      installAndTest(await projectOf(t, example)));

  test('each test of the failover-bugs example fails an assertion for the wrong application', async (t) => {
    const cwd = await projectOf(t, 'failover-bugs');
    await install(cwd);
    await assert.rejects(
      run(cwd, 'npm run test:wrong -- --reporter json --outputFile report.json'),
    );
    const { testResults } = JSON.parse(readFileSync(join(cwd, 'report.json'), 'utf8'));
    assert.equal(
      testResults.length,
      readdirSync(cwd).filter((name) => name.endsWith('.test.js')).length,
    );
    for (const { name, assertionResults } of testResults)
      assert.match(
        String(assertionResults[0].failureMessages),
        /^AssertionError|^Error: expected |instead of resolving/,
        name,
      );
  });

  test('two runs that share a cluster pass at once, although they use the same name', async (t) => {
    const cwd = await projectOf(t, 'failover-bugs');
    await install(cwd);
    const line = 'npm test -- applied-twice demoted-primary error-as-answer gives-up';
    const outputs = await Promise.all([run(cwd, line), run(cwd, line)]);
    assert.match(String(outputs), /another cluster has that name/);
  });

  for (const [runner, command] of Object.entries(runners)) {
    test(`in the ${runner}-parallel example, files run at the same time, each with its own cluster`, async (t) => {
      const cwd = await projectOf(t, `${runner}-parallel`);
      await install(cwd);
      const body = `const redis = new (require('ioredis').Redis)(process.env.REDIS_URL);
        await redis.set(own, 1);
        await meet(1);
        expect(await redis.keys('*')).toEqual([own]);
        await meet(2);
        redis.disconnect();`;
      addFilesThatMeet(cwd, body);
      assert.match(await run(cwd, `${command} meeting`), /Tests:? +2 passed/);
    });

    test(`reset() fails a test in ${runner} when parallel files share a cluster`, async (t) => {
      const cwd = await projectOf(t, runner === 'jest' ? 'jest-shared' : 'failover-bugs');
      await install(cwd);
      const body = `const cluster = await require('leto-cluster').connectCluster({ name: 'shared' });
        await meet(1);
        await cluster.reset().finally(() => meet(2));
        await cluster.close();`;
      addFilesThatMeet(cwd, body);
      await assert.rejects(
        run(cwd, `${command} meeting --maxWorkers=2`),
        /reset\(\) .* another process or thread is connected/,
      );
    });
  }

  const skip = missing('redis-server');
  test("the vitest example passes against real Redis servers when it is started with `engine: 'sentinel'`", {
    skip,
  }, async (t) => {
    const cwd = await projectOf(t, 'vitest');
    const file = join(cwd, 'failover.test.js');
    const text = readFileSync(file, 'utf8');
    assert.ok(text.includes('startCluster()'));
    writeFileSync(file, text.replace('startCluster()', "startCluster({ engine: 'sentinel' })"));
    await installAndTest(cwd);
  });
});
