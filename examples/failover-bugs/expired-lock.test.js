import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import * as versions from './apps/expired-lock.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('only one scheduler runs jobs after an outage that outlasts the lease', async () => {
  const [first, second] = [start(versions), start(versions)];
  expect(await first.mayRunJobs()).toBe(true);

  await cluster.kill('all');
  await sleep(1500); // longer than the lease
  await cluster.restart('all');

  expect(await second.mayRunJobs()).toBe(true);
  expect(await first.mayRunJobs()).toBe(false);
});
