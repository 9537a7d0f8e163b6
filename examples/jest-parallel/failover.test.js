const { Redis } = require('ioredis');

// This stands for your application's client.
const redis = new Redis(process.env.REDIS_URL).on('error', () => {});
afterAll(() => redis.disconnect());

test.each([1, 2])('failover %i keeps the keys of this test, and no others', async () => {
  await redis.set('greeting', 'hello');

  const old = await cluster.leader();
  await old.kill();
  await cluster.waitForLeader({ not: old });

  expect(await redis.keys('*')).toEqual(['greeting']);
});
