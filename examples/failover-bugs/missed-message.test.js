import { expect, test } from 'vitest';
import * as versions from './apps/missed-message.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('a price that changed while the subscriber was away is shown', async () => {
  const app = await start(versions);
  expect(await app.price()).toBeNull();

  // The application stays connected to the frozen node, while another instance publishes on the new primary.
  const old = await cluster.leader();
  await old.pause();
  await cluster.waitForLeader({ not: old });
  const other = await start(versions);
  await other.setPrice(12);
  await old.kill();

  await expect.poll(() => app.price()).toBe('12');
});
