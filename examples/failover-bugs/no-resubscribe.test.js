import { expect, test } from 'vitest';
import * as versions from './apps/no-resubscribe.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('messages arrive again after the primary has died', async () => {
  const app = await start(versions);

  await cluster.kill('leader');

  // Keep sending, because a message is lost until the subscriber is back.
  await expect
    .poll(async () => {
      await app.send('hello');
      return app.received;
    })
    .toContain('hello');
});
