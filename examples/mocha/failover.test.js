import assert from 'node:assert/strict';
import { Redis } from 'ioredis';
import { startCluster } from 'leto-cluster';
import { after, test } from 'mocha';

const cluster = await startCluster();
// The application's own client, configured as in production.
const app = new Redis(cluster.primaryUrl).on('error', () => {});
after(() => {
  app.disconnect();
  return cluster.close();
});

test('a write survives the death of the leader', async () => {
  await app.set('greeting', 'hello');

  const old = await cluster.leader();
  await old.kill();
  await cluster.waitForLeader({ not: old });

  assert.equal(await app.get('greeting'), 'hello');
});
