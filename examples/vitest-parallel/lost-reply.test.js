import { expect, test } from 'vitest';
import { cluster, redis } from './cluster.js';

test.each([1, 2])('lost reply %i makes an INCR count twice', async () => {
  const lost = cluster.loseNextReply({ command: 'incr', key: 'visits' });

  expect(await redis.incr('visits')).toBe(2);
  expect(await lost).toEqual(['incr', 'visits']);
});
