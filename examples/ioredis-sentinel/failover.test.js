// ioredis as a Redis Sentinel client: every node acts as a Sentinel that knows the leader.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { startCluster } from 'leto-cluster';

test('a Redis Sentinel client follows the leader', async (t) => {
  const cluster = await startCluster();
  t.after(() => cluster.close());
  const client = new Redis({ name: 'mymaster', sentinels: cluster.sentinels });
  t.after(() => client.disconnect());
  client.on('error', () => {});

  assert.equal(await client.incr('visits'), 1);
  await cluster.kill('leader');
  assert.equal(await client.incr('visits'), 2);
});
