import { expect, test } from 'vitest';
import * as versions from './apps/setting-lost.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('the end of a session is noticed after a restart of Redis', async () => {
  const app = await start(versions);

  await cluster.kill('all');
  await cluster.restart('all');

  await expect
    .poll(async () => {
      await app.logIn('guest');
      await app.logOut('guest');
      return app.ended;
    })
    .toContain('guest');
});
