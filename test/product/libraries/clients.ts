/** Tests that use the Redis client libraries directly. */

import assert from 'node:assert/strict';
import { Redis as Valkey } from 'iovalkey';
import { endWithTest } from '../../helpers/resources.ts';
import { connect, connectNodeRedis, host, type Program } from './target.ts';

const takeIfEnough = `
  local left = tonumber(redis.call('get', KEYS[1])) - ARGV[1]
  if left < 0 then return redis.error_reply('EMPTY only ' .. left + ARGV[1] .. ' left') end
  redis.call('set', KEYS[1], left)
  return { left, 'of', KEYS[1] }`;

export const ioredis: Program = async (t, target) => {
  const client = connect(t, target);
  client.defineCommand('take', { numberOfKeys: 1, lua: takeIfEnough });
  const take = (count: number) =>
    (client as unknown as { take(key: string, count: number): Promise<unknown> }).take(
      'stock',
      count,
    );
  await client.set('stock', 10);
  assert.deepEqual(await take(3), [7, 'of', 'stock']);
  const open = Array.from({ length: 5 }, () => take(1));
  await target.killLeader();
  assert.deepEqual(
    await Promise.all(open),
    [6, 5, 4, 3, 2].map((left) => [left, 'of', 'stock']),
  );
  await assert.rejects(take(3), /EMPTY only 2 left/);
  await client.hset('alice', { name: 'alice', age: '40' });
  await client.zadd('scores', 1.5, 'a', 2, 'b');
  const replies = await client
    .pipeline()
    .hgetall('alice')
    .zrange('scores', '0', '-1', 'WITHSCORES')
    .lpush('list', 'x')
    .incr('list')
    .del('list')
    .exec();
  assert.deepEqual(
    replies?.map(([error, value]) => error?.message.slice(0, 9) ?? value),
    [{ name: 'alice', age: '40' }, ['a', '1.5', 'b', '2'], 1, 'WRONGTYPE', 1],
  );
};

export const nodeRedis: Program = async (t, target) => {
  const client = await connectNodeRedis(t, target);
  await client.set('a', '70');
  await client.set('b', '0');
  const transfer = () => client.multi().decrBy('a', 7).incrBy('b', 7).exec();
  assert.deepEqual(await transfer(), [63, 7]);
  const open = Array.from({ length: 9 }, transfer);
  await target.killLeader();
  assert.deepEqual((await Promise.all(open)).at(-1), [0, 70]);
  await client.hSet('bob', { name: 'bob', age: 30 });
  assert.deepEqual({ ...(await client.hGetAll('bob')) }, { name: 'bob', age: '30' });
  await client.zAdd('ranks', [
    { score: 1.5, value: 'a' },
    { score: 3, value: 'b' },
  ]);
  assert.equal(await client.zIncrBy('ranks', 0.25, 'a'), 1.75);
  assert.deepEqual(await client.zPopMax('ranks'), { value: 'b', score: 3 });
  assert.equal(await client.get('nothing'), null);
};

export const iovalkey: Program = async (t, { port, killLeader }) => {
  const client = endWithTest(t, new Valkey(port, host));
  await client.del('log');
  const open = Array.from({ length: 20 }, (_, line) => client.rpush('log', line));
  await killLeader();
  assert.deepEqual(
    await Promise.all(open),
    open.map((_, line) => line + 1),
  );
  assert.deepEqual(await client.lrange('log', 0, 2), ['0', '1', '2']);
  assert.deepEqual(await client.multi().ltrim('log', 0, 0).llen('log').exec(), [
    [null, 'OK'],
    [null, 1],
  ]);
};

/** Two clients increment one account with WATCH and MULTI, and no update is lost. */
export const watch: Program = async (t, target) => {
  const depositCount = 10;
  const deposit = async () => {
    const client = connect(t, target);
    for (let count = 0; count < depositCount;) {
      await client.watch('account');
      const balance = Number(await client.get('account'));
      if (balance === depositCount) await target.killLeader();
      if (
        await client
          .multi()
          .set('account', balance + 1)
          .exec()
      )
        count += 1;
    }
  };
  await connect(t, target).del('account');
  await Promise.all([deposit(), deposit()]);
  assert.equal(await connect(t, target).get('account'), `${2 * depositCount}`);
};

export const scanIterators: Program = async (t, target) => {
  const [client, other] = [connect(t, target), await connectNodeRedis(t, target)];
  const names = Array.from({ length: 500 }, (_, at) => `scanned:${at}`);
  await client.mset(names.flatMap((name) => [name, 'x']));
  await client.hset('fields', ...names.flatMap((name) => [name, 'x']));
  const found = new Set<string>();
  let pageCount = 0;
  for await (const page of client.scanStream({ match: 'scanned:*', count: 50 })) {
    for (const name of page) found.add(name);
    pageCount += 1;
    if (pageCount === 3) await target.killLeader();
    await client.set(`new:${pageCount}`, 'x');
  }
  assert.deepEqual([...found].sort(), [...names].sort());
  const fields = new Set<string>();
  for await (const page of other.hScanIterator('fields', { COUNT: 50 })) {
    for (const { field } of page) fields.add(field);
  }
  assert.deepEqual([...fields].sort(), [...names].sort());
};

/** Two consumers share a stream; each entry is read by one of them, and acknowledged. */
export const streams: Program = async (t, target) => {
  const client = await connectNodeRedis(t, target);
  await client.xGroupCreate('orders', 'shop', '0', { MKSTREAM: true });
  const done: string[] = [];
  const consume = async (name: string) => {
    const consumer = await connectNodeRedis(t, target);
    while (done.length < 40) {
      const wanted = [{ key: 'orders', id: '>' }];
      const read = await consumer.xReadGroup('shop', name, wanted, { COUNT: 3, BLOCK: 100 });
      const messages = (
        read as { messages: { id: string; message: { order: string } }[] }[] | null
      )?.flatMap((stream) => stream.messages);
      for (const { id, message } of messages ?? []) {
        assert.equal(await consumer.xAck('orders', 'shop', id), 1);
        done.push(message.order);
      }
    }
  };
  const consumers = [consume('a'), consume('b')];
  for (let order = 0; order < 40; order += 1) {
    await client.xAdd('orders', '*', { order: `${order}` });
    if (order === 20) await target.killLeader();
  }
  await Promise.all(consumers);
  assert.deepEqual(
    done.map(Number).sort((a, b) => a - b),
    Array.from({ length: 40 }, (_, at) => at),
  );
  assert.equal((await client.xPending('orders', 'shop')).pending, 0);
};
