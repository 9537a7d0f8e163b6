const { Redis } = require('ioredis');

// This stands for your application's client.
const redis = new Redis(process.env.REDIS_URL).on('error', () => {});
afterAll(() => redis.disconnect());

test.each([1, 2])('lost reply %i makes an INCR count twice', async () => {
  const lost = cluster.loseNextReply({ command: 'incr', key: 'visits' });

  expect(await redis.incr('visits')).toBe(2);
  expect(await lost).toEqual(['incr', 'visits']);
});
