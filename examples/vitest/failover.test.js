import { Redis } from 'ioredis';
import { startCluster } from 'leto-cluster';
import { afterAll, expect, test } from 'vitest';

const cluster = await startCluster();
// The application's own client, configured as in production.
const app = new Redis(cluster.primaryUrl).on('error', () => {});
afterAll(() => {
  app.disconnect();
  return cluster.close();
});

test('a write survives the death of the leader', async () => {
  await app.set('greeting', 'hello');

  const old = await cluster.leader();
  await old.kill();
  await cluster.waitForLeader({ not: old });

  expect(await app.get('greeting')).toBe('hello');
});
