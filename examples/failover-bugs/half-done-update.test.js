import { expect, test } from 'vitest';
import * as versions from './apps/half-done-update.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('a rate limit ends although a reply was lost', async () => {
  const app = start(versions);

  const lost = cluster.loseNextReply({ command: 'incr' });
  await app.isAllowed('guest');
  await lost;

  await expect.poll(() => app.isAllowed('guest')).toBe(false);
  await expect.poll(() => app.isAllowed('guest')).toBe(true);
});
