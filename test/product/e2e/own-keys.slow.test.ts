/** The commands that measure or check a user's server leave its keys as they were, and none of their own. */

import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { Redis } from 'ioredis';
import { until } from '../../helpers/leto.ts';
import { Program, programFile } from '../../helpers/program.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { startProgram, startRedis } from '../../programs/export/servers.ts';

const skip = missing('redis-server');
const peersFile = fileURLToPath(new URL('../../../tools/peers/run-peers.ts', import.meta.url));

/** The names that these commands use on a cluster of their own, and names that look like those of another run. */
const temptingKeys = [
  ...Array.from({ length: 10_000 }, (_, at) => `bench:${at}`),
  ...Array.from({ length: 100 }, (_, at) => [`bench:${`${at}`.padStart(7, '0')}`, `entry:${at}`]),
  ...['r0', 'r1', 'c0', 'a0', 'l0'].map((name) => [`${name}.0`, `check:01234567:${name}.0`]),
  ...['bench:probe', 'bench:large', 'bench:01234567:0', 'first', 'failover'],
].flat();

async function dump(client: Redis) {
  const keys = (await client.keys('*')).sort();
  return { keys, values: await client.mget(keys) };
}

/** Each starts a server, and returns the command for it: with `isLong`, one that runs until it is interrupted. */
const commands = {
  'bench --against': async (t: TestContext) => {
    const { client, port } = await startRedis(t);
    const args = (isLong: boolean) =>
      `bench --seconds 0.1 --rounds ${isLong ? 99 : 1} --against 127.0.0.1:${port}`;
    return { client, program: Program.create(t), file: programFile, args };
  },
  'bench:peers --against': async (t: TestContext) => {
    const { client, port } = await startRedis(t);
    const args = (isLong: boolean) =>
      `--only first --rounds ${isLong ? 99 : 1} --keys 100 --against 127.0.0.1:${port}`;
    return { client, program: Program.create(t), file: peersFile, args };
  },
  'check --attach': async (t: TestContext) => {
    const { program, cluster } = await startProgram(t, '-n', '1');
    const args = (isLong: boolean) => `check --attach --faults none --seconds ${isLong ? 3600 : 2}`;
    return { client: cluster.client, program, file: programFile, args };
  },
};

for (const [name, prepare] of Object.entries(commands)) {
  test(`${name} changes no key and leaves none behind, also beside a run that is interrupted`, {
    // On Windows, a signal from another process always kills.
    skip: skip || process.platform === 'win32',
  }, async (t) => {
    const { client, program, file, args } = await prepare(t);
    await client.mset(temptingKeys.flatMap((key) => [key, `the user's ${key}`]));
    const before = await dump(client);
    const start = (isLong: boolean): ChildProcess => {
      const words = [file, ...args(isLong).split(' ')];
      return endWithTest(t, spawn(process.execPath, words, { env: program.env, stdio: 'ignore' }));
    };
    const [interrupted, whole] = [start(true), start(false)];
    const ends = [once(interrupted, 'exit'), once(whole, 'exit')];
    const known = new Set(before.keys);
    const runsWithKeys = new Set<string | undefined>();
    await until(async () => {
      for (const key of await client.keys('*:????????:*'))
        if (!known.has(key)) runsWithKeys.add(key.split(':')[1]);
      return runsWithKeys.size === 2;
    });
    interrupted.kill('SIGINT');
    // A whole `bench` takes a minute, so only bench.slow.test.ts lets it end by itself.
    const isTooLong = name === 'bench --against';
    if (isTooLong) whole.kill('SIGTERM');
    const [, [code] = []] = await Promise.all(ends);
    assert.equal(code, isTooLong ? 1 : 0);
    assert.deepEqual(await dump(client), before);
  });
}

test("bench --against refuses a server that would evict its user's keys, or keep those of the benchmark", {
  skip,
}, async (t) => {
  const program = Program.create(t);
  const refusals = [
    [['--maxmemory', '4mb', '--maxmemory-policy', 'allkeys-lru'], /could evict its keys/],
    [['--rename-command', 'DEL', ''], /must take writes, and DEL too/],
  ] as const;
  for (const [flags, says] of refusals) {
    const { client, port } = await startRedis(t, ...flags);
    await client.set('mine', 1);
    const { code, stderr } = await program.run('bench', '--against', `127.0.0.1:${port}`);
    assert.match(stderr, says);
    assert.deepEqual([code, await client.keys('*')], [1, ['mine']]);
  }
});
