import { expect, test } from 'vitest';
import * as versions from './apps/still-loading.js';
import { hasRedis, startRedis } from './real-redis.js';
import { start } from './start.js';

test.runIf(hasRedis)('the shop shows a price while Redis loads its data', async () => {
  const cluster = await startRedis();
  const app = start(versions);
  await app.price();

  // Redis now takes 10 ms to load each of 2,000 keys, and answers its clients in between.
  const [admin, observer] = [cluster.client(), cluster.client()];
  await observer.debug('POPULATE', 2000, 'filler', 200);
  await admin.config(
    'SET',
    'key-load-delay',
    10_000,
    'loading-process-events-interval-bytes',
    1024,
  );
  admin.debug('RELOAD').catch(() => {});
  await expect.poll(() => observer.info('persistence')).toMatch(/^loading:1/m);

  await expect(app.price()).resolves.toBe(10);
});
