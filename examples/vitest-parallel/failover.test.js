import { expect, test } from 'vitest';
import { cluster, redis } from './cluster.js';

test.each([1, 2])('failover %i keeps the keys of this test, and no others', async () => {
  await redis.set('greeting', 'hello');

  const old = await cluster.leader();
  await old.kill();
  await cluster.waitForLeader({ not: old });

  expect(await redis.keys('*')).toEqual(['greeting']);
});
