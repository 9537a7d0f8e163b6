import { expect, test } from 'vitest';
import { cluster, redis } from './cluster.js';

test('only HGETALL fails', async () => {
  await cluster.client().acl('SETUSER', 'default', '-hgetall');

  await expect(redis.hgetall('cart')).rejects.toThrow(/NOPERM/);
  expect(await redis.hset('cart', 'apples', 3)).toBe(1);
});
