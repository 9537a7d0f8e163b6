/**
 * Copies data from a real Redis through a cluster to a second Redis, and compares the two with
 * Redis's own commands.
 */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Redis } from 'ioredis';
import { until } from '../../helpers/leto.ts';
import { missing } from '../../helpers/tools.ts';
import { describeDataset, fillWithDataset } from './dataset.ts';
import { startProgram, startRedis } from './servers.ts';

const skip = missing('redis-server') || missing('redis-cli');
const debugs = ['--enable-debug-command', 'yes'];
/** The tolerance for timestamps, which are converted between the clocks of three processes. */
const dateErrorMsMax = 1000;

async function assertSameData(copy: Redis, original: Redis): Promise<void> {
  const [found, expected] = [await describeDataset(copy), await describeDataset(original)];
  assert.deepEqual(found.content, expected.content);
  const errors = found.dates.map((date, at) => Math.abs(date - Number(expected.dates[at])));
  assert.ok(
    errors.length > 1000 && Math.max(...errors) <= dateErrorMsMax,
    `${Math.max(...errors)}`,
  );
}

test('a dataset is unchanged after import from Redis and export back, both directly and through a file', {
  skip,
}, async (t) => {
  const { program, succeeds, cluster, secondPort } = await startProgram(t, '-n', '2');
  const [original, copy] = [await startRedis(t, ...debugs), await startRedis(t, ...debugs)];
  await fillWithDataset(original.client, Number(process.env.SEED ?? 1));

  const imported = await succeeds('import', original.url, '--json');
  const counts = { keys: 632, expired: 0, databases: 3, libraries: 1, warnings: [] };
  assert.deepEqual(JSON.parse(imported.stdout), counts);
  const { stdout } = await succeeds('export', copy.url);
  assert.equal(stdout, `exported 632 keys in 3 databases and 1 function library to ${copy.url}\n`);
  await assertSameData(copy.client, original.client);

  const file = join(program.home, 'data.resp');
  await succeeds('export', file);
  await copy.client.flushall();
  await copy.client.function('FLUSH');
  const piped = execFileSync('redis-cli', ['-p', `${copy.port}`, '--pipe'], {
    input: readFileSync(file),
  });
  assert.match(String(piped), /errors: 0,/);
  await assertSameData(copy.client, original.client);

  await cluster.client.flushall();
  await succeeds('import', file, '--force', '--join', `:${secondPort}`);
  await succeeds('export', copy.url, '--force', '--join', `:${secondPort}`);
  await assertSameData(copy.client, original.client);

  const use = async ({ client }: typeof copy) => [
    await client.pfadd('dense', 'one', 'more'),
    await client.pfcount('dense', 'sparse'),
    await client.bitpos('bitmap', 1),
    await client.fcall('stock', 1, 'number'),
  ];
  const expected = await use(original);
  assert.deepEqual([await use(cluster), await use(copy)], [expected, expected]);
});

test('an export is a consistent point-in-time copy while transactions keep running', {
  skip,
}, async (t) => {
  const { succeeds, cluster } = await startProgram(t, '-n', '1');
  const target = await startRedis(t);
  const accounts = Array.from({ length: 10_000 }, (_, at) => `account:${at}`);
  await cluster.client.mset(accounts.flatMap((key) => [key, 100]));
  let [payments, isOver] = [0, false];
  const pay = async () => {
    for (; !isOver; payments += 1) {
      const [from, to] = [7919, 4567].map((step) => `account:${(payments * step) % 10_000}`);
      const payment = cluster.client.multi().decrby(`${from}`, payments).incrby(`${to}`, payments);
      await payment.incr('payments').exec();
    }
  };
  const paying = pay();
  await until(() => payments > 20);
  const before = payments;
  await succeeds('export', target.url).finally(() => {
    isOver = true;
  });
  await paying;
  const balances = (await target.client.mget(accounts)).map(Number);
  const total = balances.reduce((sum, balance) => sum + balance);
  assert.equal(total, 100 * accounts.length);
  const exported = Number(await target.client.get('payments'));
  assert.ok(before <= exported && exported < payments, `${before}, ${exported}, ${payments}`);
});
