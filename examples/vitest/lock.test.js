import { Redis } from 'ioredis';
import { startCluster } from 'leto-cluster';
import { expect, test } from 'vitest';

const renewOwn = `
  if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('PEXPIRE', KEYS[1], 500) end`;

function startInstance(id, url) {
  const redis = new Redis(url).on('error', () => {});
  return {
    acquire: async () => (await redis.set('lock', id, 'PX', 500, 'NX')) === 'OK',
    renew: async () => (await redis.eval(renewOwn, 1, 'lock', id)) === 1,
    [Symbol.dispose]: () => redis.disconnect(),
  };
}

test('a holder that was cut off learns that it has lost the lock', {
  timeout: 30_000,
}, async () => {
  await using cluster = await startCluster();
  const endpoint = await cluster.endpoint();
  using holder = startInstance('holder', endpoint.url);
  using rival = startInstance('rival', cluster.primaryUrl);
  expect(await holder.acquire()).toBe(true);

  await endpoint.hang();
  const renewal = holder.renew();
  await expect.poll(() => rival.acquire(), { timeout: 10_000 }).toBe(true);
  await endpoint.heal();

  expect(await renewal).toBe(false);
});
