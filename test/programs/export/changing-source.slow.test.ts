/** Tests every kind of source with every kind of change: a copy fails unless the source is quiet or its keys expire. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Redis } from 'ioredis';
import { until } from '../../helpers/leto.ts';
import { missing } from '../../helpers/tools.ts';
import { describeDataset, fillWithDataset } from './dataset.ts';
import { copy, denying, startProgram, startProxy, startRedis } from './servers.ts';

const skip = missing('redis-server');

interface Source {
  /** Takes the writes. */
  readonly client: Redis;
  /** Is copied from. */
  readonly port: number;
  readonly denies?: RegExp;
  /** Resolves when the writes have reached `port`. */
  readonly settle?: () => Promise<unknown>;
}

async function startReplica(t: TestContext): Promise<Source> {
  const flags = ['--repl-diskless-sync', 'no', '--repl-ping-replica-period', '1'];
  const { client, port } = await startRedis(t, ...flags);
  const replica = await startRedis(t, '--replicaof', '127.0.0.1', `${port}`);
  await until(async () => (await replica.client.info()).includes('master_link_status:up'));
  return { client, port: replica.port, settle: () => client.wait(1, 0) };
}

const sources: Record<string, (t: TestContext) => Promise<Source>> = {
  Redis: (t) => startRedis(t),
  'a Redis that denies INFO': async (t) => ({ ...(await startRedis(t)), denies: /^INFO/ }),
  'a Redis that gives only TTLs, and denies COMMAND': async (t) => ({
    ...(await startRedis(t)),
    denies: /^(PEXPIRETIME|COMMAND)/,
  }),
  'a Redis whose counters are reset': async (t) => {
    const { client, port } = await startRedis(t);
    return { client, port, settle: () => client.pipeline().save().config('RESETSTAT').exec() };
  },
  'a replica': startReplica,
  'a follower of another cluster': async (t) => {
    const { succeeds, cluster, secondPort } = await startProgram(t, '-n', '2');
    await succeeds('transfer', 'n1');
    return { client: cluster.client, port: secondPort };
  },
};

const filling =
  'FLUSHALL; SET text a; RPUSH todo 1 2; RPUSH done 3; HSET hash a 1 b 2; SADD set a; ZADD ranks 1 a; ' +
  'XADD stream 1-1 f v; XGROUP CREATE stream g 0; SET session 1 EX 9000';
/** Most of these keep the number of keys and the length of each value. */
const changes = [
  'SET text b',
  'RPOPLPUSH todo todo',
  'RPOPLPUSH todo done; RPOPLPUSH done todo',
  'HSET hash a 2 b 1',
  'SADD set b; SREM set a',
  'ZADD ranks 2 a',
  'XREADGROUP GROUP g c STREAMS stream >',
  'EXPIRE session 5000',
  'PERSIST session',
  'DEL session',
  'RENAME text other',
  'MOVE text 1',
];

async function run({ client, settle }: Source, lines: string): Promise<void> {
  for (const [command = '', ...words] of lines.split('; ').map((line) => line.split(' ')))
    await client.call(command, ...words);
  await settle?.();
}

/** Copies, and calls `meanwhile` before each command to the source, with the number of the reading. */
async function copyWhile(
  t: TestContext,
  source: Source,
  to: number,
  meanwhile: (line: string, reading: number) => Promise<unknown> | false,
): Promise<string> {
  let reading = 0;
  const port = await startProxy(t, source.port, async (line) => {
    if (line.startsWith('FUNCTION LIST')) reading += 1;
    await meanwhile(line, reading);
    return source.denies ? denying(source.denies)(line) : null;
  });
  return copy(t, port, to);
}

for (const [kind, start] of Object.entries(sources)) {
  test(`a copy from ${kind} fails before it writes if any key changes after it was first read`, {
    skip,
  }, async (t) => {
    const [source, to] = [await start(t), await startRedis(t)];
    for (const change of changes) {
      await run(source, filling);
      let stage = 'reading';
      const outcome = await copyWhile(t, source, to.port, (line) => {
        if (stage === 'reading' && line.startsWith('SCAN')) stage = 'scanned';
        if (stage !== 'scanned' || line !== 'DBSIZE') return false;
        stage = 'changed';
        return run(source, change);
      });
      assert.match(outcome, /changed while it was read.*; the target was not changed$/, change);
    }
    assert.equal(await to.client.dbsize(), '0');
  });

  test(`a copy from ${kind} fails if a key changes while the target is written`, {
    skip,
  }, async (t) => {
    const [source, to] = [await start(t), await startRedis(t)];
    await run(source, filling);
    // More than one pipeline, so that the target is written before the reading ends.
    await source.client.mset(Array.from({ length: 2000 }, (_, at) => [`k${at}`, at]).flat());
    await source.settle?.();
    let hasChanged = false;
    const change = async () => {
      if (hasChanged || (await to.client.dbsize()).toString() === '0') return;
      hasChanged = true;
      await run(source, 'SET text b');
    };
    const outcome = await copyWhile(t, source, to.port, (line) => line === 'DBSIZE' && change());
    assert.match(outcome, /changed while it was read.*; the target holds an incomplete copy/);
  });

  test(`a copy from ${kind} succeeds although keys expire while they are read`, {
    skip,
  }, async (t) => {
    const [source, to] = [await start(t), await startRedis(t)];
    await run(source, filling);
    // Three keys, which expire one after the other, each between the reads of its length and of its value.
    await run(source, 'RPUSH brief1 a; RPUSH brief2 a; RPUSH brief3 a');
    await run(source, 'PEXPIRE brief1 2000; PEXPIRE brief2 2500; PEXPIRE brief3 3000');
    const outcome = await copyWhile(t, source, to.port, (line, reading) => {
      const key = `brief${reading}`;
      const isGone = async () => Number(await source.client.exists(key)) === 0;
      return line.startsWith(`LRANGE ${key}`) && until(isGone);
    });
    assert.match(outcome, /^copied \d+(; it did not list \d of its keys[^;]*)?$/);
    assert.deepEqual(await to.client.lrange('todo', 0, -1), ['1', '2']);
    assert.equal(await to.client.exists('brief1', 'brief2'), '0');
  });
}

test('a large dataset of every type is verified and copied exactly from a Redis that denies INFO', {
  skip,
}, async (t) => {
  const debugs = ['--enable-debug-command', 'yes'];
  const [from, to] = [await startRedis(t, ...debugs), await startRedis(t, ...debugs)];
  await fillWithDataset(from.client, Number(process.env.SEED ?? 1));
  await from.client.acl('SETUSER', 'default', '-info');
  assert.equal(await copy(t, from.port, to.port), 'copied 632');
  const [found, expected] = [await describeDataset(to.client), await describeDataset(from.client)];
  assert.deepEqual(found.content, expected.content);
});

test('an idle worker, whose write commands change nothing, does not stop a copy', {
  skip,
}, async (t) => {
  const [source, to] = [await startRedis(t), await startRedis(t)];
  await run(source, filling);
  const poll = (line: string) => line.startsWith('SCAN') && run(source, 'RPOP nothing');
  assert.equal(await copyWhile(t, source, to.port, poll), 'copied 8');
});

test('import refuses a Redis that is being written to, unless --allow-inexact is given', {
  skip,
}, async (t) => {
  const { succeeds, fails, cluster } = await startProgram(t, '-n', '1');
  const source = await startRedis(t);
  await run(source, filling);
  const port = await startProxy(t, source.port, async (line) => {
    if (line.startsWith('SCAN')) await run(source, 'RPOPLPUSH todo todo');
    return null;
  });
  const url = `redis://127.0.0.1:${port}`;
  await fails(/stop the clients .* --allow-inexact .*; the cluster was not changed/, 'import', url);
  assert.equal(await cluster.client.dbsize(), '0');
  const { stderr } = await succeeds('import', url, '--allow-inexact');
  assert.match(stderr, /changed while it was read, so the copy is not of one moment/);
  assert.equal(await cluster.client.dbsize(), '8');
});
