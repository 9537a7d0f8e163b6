/** Installs the packed package in a new project for each example, as a user would, and runs its tests. */

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { before, describe, type TestContext, test } from 'node:test';
import { fileScope, temporaryFolder } from '../../helpers/resources.js';
import { missing } from '../../helpers/tools.js';
import { root } from '../style/source-files.js';
import { executeLine, offline, pack } from './packed.js';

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

async function installAndTest(cwd: string): Promise<void> {
  for (const line of [`npm install --prefer-offline --no-audit --no-fund "${tarball}"`, 'npm test'])
    await executeLine(line, { cwd, timeout: commandMsMax }).catch(({ message, stdout }) =>
      assert.fail(`${message}\n${stdout}`),
    );
}

describe('the example projects, installed with the packed package', { skip: offline() }, () => {
  before(async () => {
    tarball = await pack(folder);
  });

  for (const example of examples)
    test(`the ${example} example passes its tests with the packed package`, async (t) =>
      installAndTest(await projectOf(t, example)));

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
