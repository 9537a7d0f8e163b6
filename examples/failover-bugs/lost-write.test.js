import { expect, test } from 'vitest';
import * as versions from './apps/lost-write.js';
import { hasRedis, startRedis } from './real-redis.js';
import { start } from './start.js';

// Raft never loses an acknowledged write, so this test needs real Redis.
test.runIf(hasRedis)('a confirmed order survives a failover', async () => {
  const cluster = await startRedis();
  const app = start(versions);
  await app.has('order-1');

  const old = await cluster.leader();
  await cluster.isolate(old.id);
  const isConfirmed = await app.order('order-1');
  await cluster.waitForLeader({ not: old });
  await old.kill();

  expect(await app.has('order-1')).toBe(isConfirmed);
});
