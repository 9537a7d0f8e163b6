import { expect, test } from 'vitest';
import * as versions from './apps/applied-twice.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('a payment whose reply is lost is paid once', async () => {
  const app = start(versions);

  const lost = cluster.loseNextReply({ command: ['incrby', 'eval'] });
  await app.pay('payment-1', 10);
  await lost;

  expect(await app.balance()).toBe('10');
});
