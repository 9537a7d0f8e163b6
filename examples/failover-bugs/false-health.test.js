import { expect, test } from 'vitest';
import * as versions from './apps/false-health.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('the health check passes only if the service works', async () => {
  const app = start(versions);
  expect(await app.isHealthy()).toBe(true);

  await cluster.transfer();

  expect(await app.isHealthy()).toBe(await app.save());
});
