import { expect, test } from 'vitest';
import * as versions from './apps/created-once.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('events are read after Redis has come back empty', async () => {
  const app = await start(versions);

  await cluster.client().flushall();
  await cluster.kill('all');
  await cluster.restart('all');

  await app.add('hello');
  await expect(app.take()).resolves.not.toBeNull();
});
