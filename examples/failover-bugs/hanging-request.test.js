import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import * as versions from './apps/hanging-request.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('the shop shows a price while its cache hangs', async () => {
  const app = start(versions);
  await app.price();

  await cluster.pause('all');

  expect(await Promise.race([app.price(), sleep(5000, 'no answer')])).toBe(10);
});
