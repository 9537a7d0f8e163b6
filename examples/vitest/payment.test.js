import { Redis } from 'ioredis';
import { startCluster } from 'leto-cluster';
import { afterAll, expect, test } from 'vitest';

const cluster = await startCluster();
afterAll(() => cluster.close());

const payOnce = `
  if redis.call('SADD', KEYS[1], ARGV[1]) == 1 then redis.call('DECRBY', KEYS[2], ARGV[2]) end`;

function startApp(url) {
  const redis = new Redis(url).on('error', () => {});
  return {
    deposit: (amount) => redis.incrby('balance', amount),
    pay: (id, amount) => redis.eval(payOnce, 2, 'payments', 'balance', id, amount),
    balance: async () => Number(await redis.get('balance')),
    [Symbol.asyncDispose]: async () => redis.disconnect(),
  };
}

test('a payment is paid once', { timeout: 120_000 }, async () => {
  await cluster.explore(async ({ url, underFaults }) => {
    await using app = startApp(url);
    await app.deposit(100);
    const paid = await underFaults(() => app.pay('p1', 10));
    if (paid.status === 'fulfilled') expect(await app.balance()).toBe(90);
    else expect(await app.balance()).toBeOneOf([90, 100]);
  });
});
