import { spawnSync } from 'node:child_process';
import { startCluster } from 'leto-cluster';
import { expect, onTestFinished, test } from 'vitest';
import * as versions from './apps/lost-write.js';
import { start } from './start.js';

// Raft never loses an acknowledged write, so this test needs real Redis.
const hasRedis = ['redis-server', 'valkey-server'].some((name) => !spawnSync(name, ['-v']).error);

test.runIf(hasRedis)('a confirmed order survives a failover', async () => {
  const cluster = await startCluster({ preset: 'managed-redis', engine: 'sentinel' });
  onTestFinished(() => cluster.close());
  process.env.REDIS_URL = cluster.primaryUrl;
  const app = start(versions);
  await app.has('order-1');

  const old = await cluster.leader();
  await cluster.isolate(old.id);
  const isConfirmed = await app.order('order-1');
  await cluster.waitForLeader({ not: old });
  await old.kill();

  expect(await app.has('order-1')).toBe(isConfirmed);
});
