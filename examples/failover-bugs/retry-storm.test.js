import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import * as versions from './apps/retry-storm.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('an outage does not flood the log', async () => {
  const app = await start(versions);

  await cluster.kill('all');
  await sleep(2000);

  expect(app.log.length).toBeLessThan(20);
});
