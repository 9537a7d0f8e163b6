import { expect, test } from 'vitest';
import * as versions from './apps/late-reply.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('a command gets its own reply after a timeout', async () => {
  const app = start(versions);
  await app.add('apples', 1);

  await cluster.pause('all');
  await expect(app.add('apples', 1)).rejects.toThrow();
  await cluster.resume('all');
  await cluster.waitForReady();

  expect(await app.add('pears', 50)).toBe('50');
});
