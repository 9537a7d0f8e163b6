import { expect, test } from 'vitest';
import * as versions from './apps/doubled-listener.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('a message is handled once after a reconnect', async () => {
  const app = await start(versions);

  await cluster.kill('leader');
  await expect
    .poll(async () => {
      await app.send('are you back?');
      return app.received;
    })
    .toContain('are you back?');

  await app.send('hello');
  await expect.poll(() => app.received).toContain('hello');
  expect(app.received.filter((text) => text === 'hello')).toHaveLength(1);
});
