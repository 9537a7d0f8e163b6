import { expect, test } from 'vitest';
import * as versions from './apps/ignored-error.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('a refused write is not reported as saved', async () => {
  const app = start(versions);

  // The next reset() gives the permission back.
  await cluster.client().acl('SETUSER', 'default', '-@write');

  expect(await app.save(['apples', 'pears'])).toBe('failed');
});
