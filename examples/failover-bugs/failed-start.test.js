import { expect, test } from 'vitest';
import * as versions from './apps/failed-start.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('an application that started during an outage works after it', async () => {
  await cluster.kill('all');
  const app = start(versions);
  await app.count().catch(() => {});

  await cluster.restart('all');

  await expect(app.count()).resolves.toBe(1);
});
