import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { cluster, redis } from './cluster.js';

test('without a timeout of its own, a command waits as long as Redis hangs', async () => {
  await redis.set('greeting', 'hello');
  for (const { id } of cluster.view().nodes) await cluster.pause(id);

  const reply = redis.get('greeting').catch(() => 'failed');
  expect(await Promise.race([reply, sleep(500, 'no answer')])).toBe('no answer');
});
