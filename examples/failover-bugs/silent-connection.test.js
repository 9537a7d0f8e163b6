import { expect, test } from 'vitest';
import * as versions from './apps/silent-connection.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('messages arrive again after the primary has gone silent', async () => {
  const app = await start(versions);

  const old = await cluster.leader();
  await old.pause();
  await cluster.waitForLeader({ not: old });

  // A new instance connects to the new primary.
  const other = await start(versions);
  await expect
    .poll(async () => {
      await other.send('hello');
      return app.received;
    })
    .toContain('hello');
});
