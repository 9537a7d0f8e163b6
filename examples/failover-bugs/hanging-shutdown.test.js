import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import * as versions from './apps/hanging-shutdown.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('the service can stop while Redis hangs', async () => {
  const app = await start(versions);

  await cluster.pause('all');

  expect(await Promise.race([app.stop(), sleep(5000, 'still running')])).toBe('stopped');
});
