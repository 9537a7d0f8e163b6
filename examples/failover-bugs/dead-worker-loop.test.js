import { expect, test } from 'vitest';
import * as versions from './apps/dead-worker-loop.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('the worker takes jobs again after the primary has died', async () => {
  const app = start(versions);
  await app.add('first');
  await expect.poll(() => app.done).toContain('first');

  await cluster.kill('leader');

  await app.add('second');
  await expect.poll(() => app.done).toContain('second');
});
