/** Tests the errors that the `sentinel` engine reports before it starts any Redis. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { defaultFaults, faultsFor } from '../../../src/programs/check/faults.ts';
import { startCluster } from '../../../src/programs/library/index.ts';
import { parseLesson } from '../../../src/screens/lesson/index.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';

test('starting a Redis Sentinel cluster with an unsupported option throws an error that names the option', async (t) => {
  for (const [options, name] of [
    [{ dataDir: 'data' }, '`dataDir`'],
    [{ follower: 'proxy' }, '`follower`'],
    [{ password: 'secret' }, 'a password'],
    [{ preVote: false }, 'PreVote'],
  ] as const) {
    await assert.rejects(endWithTest(t, startCluster({ engine: 'sentinel', ...options })), {
      code: 'LETO_BAD_OPTION',
      message: `the engine sentinel does not support ${name}; leave that option out`,
    });
  }
});

test('a missing, outdated or broken redis-server gives an error that says how to install one', async (t) => {
  const { PATH } = process.env;
  atEnd(t, () => Object.assign(process.env, { PATH }));
  const folder = temporaryFolder(t);
  process.env.PATH = folder;
  const start = () => endWithTest(t, startCluster({ engine: 'sentinel' }));
  await assert.rejects(start(), {
    message: /^[^\n]*valkey-server 7 or later on PATH; .*install .*$/,
  });
  if (process.platform === 'win32') return;
  writeFileSync(join(folder, 'redis-server'), '#!/bin/sh\necho Redis server v=6.0.16', {
    mode: 0o755,
  });
  await assert.rejects(start(), { message: /, but found redis-server 6\.0\.16; install/ });
  writeFileSync(join(folder, 'redis-server'), '#!/bin/sh\necho libssl is missing >&2; exit 127');
  await assert.rejects(start(), { message: /, but redis-server failed: libssl is missing; / });
});

test('the linearizability check skips faults that the cluster cannot inject, but throws if the user explicitly requested one', () => {
  const engine = { supports: ['kill', 'pause', 'isolate'] } as const;
  assert.deepEqual(faultsFor(engine, defaultFaults), ['kill', 'pause', 'partition']);
  assert.deepEqual(faultsFor({}, defaultFaults), defaultFaults);
  assert.throws(() => faultsFor(engine, ['kill', 'link']), /does not support link/);
});

test("a lesson that needs to pause the cluster's clock cannot use Redis Sentinel", () => {
  const text = '# A\n\nB.\n\n- version: 2\n- cluster: --engine sentinel\n\n## C\n\nD.\n';
  assert.throws(() => parseLesson(text, 'a.md', 'a'), /a\.md:6: Redis's time cannot be stopped/);
});

test('a lesson file is rejected if it would send MIGRATE, REPLICAOF or EVAL to a real Redis server', () => {
  const onRedis = '- cluster: --engine sentinel';
  const parse = (head: string, step: string, action: string) =>
    parseLesson(
      `# A\n\nB.\n\n${head}\n\n## C\n\nD.\n\n${step}\n${action}\n- reply: OK\n`,
      'a.md',
      'a',
    );
  for (const action of [
    '- do: leader> set k v; migrate 127.0.0.1 1 k 0 100',
    '- do: 2 x n2> REPLICAOF 127.0.0.1 1',
    '- repeat: leader> eval "return" 0',
  ]) {
    const refusal = /a\.md:12: a lesson that starts a real Redis cannot send \w+; use GET, SET/;
    assert.throws(() => parse(onRedis, '', action), refusal);
    assert.throws(() => parse('', onRedis, action), refusal);
    assert.equal(parse('', '', action).steps.length, 1);
  }
  assert.equal(parse(onRedis, '', '- do: leader> Set k v; wait 1 100').steps.length, 1);
});
