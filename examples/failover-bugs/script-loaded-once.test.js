import { expect, test } from 'vitest';
import * as versions from './apps/script-loaded-once.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('a script runs after a restart of Redis', async () => {
  const app = await start(versions);

  await cluster.kill('all');
  await cluster.restart('all');

  await expect(app.count()).resolves.toBe(1);
});
