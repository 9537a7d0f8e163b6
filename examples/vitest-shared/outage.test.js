import { expect, test } from 'vitest';
import { cluster, redis } from './cluster.js';

test('commands fail during an outage, and work after it', async () => {
  await redis.set('greeting', 'hello');

  await cluster.kill('all');
  await expect(redis.get('greeting')).rejects.toThrow(/max retries/);

  await cluster.restart('all');
  await expect.poll(() => redis.status, { timeout: 20_000 }).toBe('ready');
  expect(await redis.get('greeting')).toBe('hello');
});
