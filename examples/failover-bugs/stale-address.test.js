import { expect, test } from 'vitest';
import * as versions from './apps/stale-address.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('a Sentinel client finds the new primary', async () => {
  process.env.REDIS_SENTINELS = JSON.stringify(cluster.sentinels);
  const app = await start(versions);
  await app.count();
  await cluster.waitForReady();

  await cluster.kill('leader');

  await expect(app.count()).resolves.toBe(2);
});
