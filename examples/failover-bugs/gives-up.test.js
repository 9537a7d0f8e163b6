import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import * as versions from './apps/gives-up.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('visits are counted again after a long outage', async () => {
  const app = start(versions);
  await app.count();

  await cluster.kill('all');
  await sleep(2000); // longer than all the attempts that your client may make
  await cluster.restart('all');

  await expect(app.count()).resolves.toBe(2);
});
