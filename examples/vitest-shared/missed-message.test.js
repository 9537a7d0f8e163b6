import { expect, onTestFinished, test } from 'vitest';
import { redis } from './cluster.js';

test('a subscriber that is away misses a message', async () => {
  const subscriber = redis.duplicate();
  onTestFinished(() => subscriber.disconnect());
  await subscriber.subscribe('news');

  subscriber.disconnect();
  await expect.poll(() => redis.pubsub('NUMSUB', 'news')).toEqual(['news', 0]);
  expect(await redis.publish('news', 'missed')).toBe(0);
  await subscriber.connect();

  // Now check that your application has caught up in another way.
});
