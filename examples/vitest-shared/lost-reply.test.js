import { expect, test } from 'vitest';
import { cluster, redis } from './cluster.js';

test('ioredis resends an unanswered INCR, so it counts twice', async () => {
  const lost = cluster.loseNextReply({ command: 'incr', key: 'visits' });
  await redis.incr('visits');

  expect(await lost).toEqual(['incr', 'visits']);
  expect(await redis.get('visits')).toBe('2');
});
