// An update of two commands is interrupted between them. Here a counter never gets its expiry, and limits its user for good.

import { connect } from './connect.js';

function limiter(count) {
  const redis = connect();
  return { isAllowed: async (user) => (await count(redis, `requests:${user}`)) <= 2 };
}

export const wrong = () =>
  limiter(async (redis, key) => {
    const count = await redis.incr(key);
    if (count === 1) await redis.expire(key, 1);
    return count;
  });

export const right = () =>
  limiter(async (redis, key) => {
    const [[, count]] = await redis.multi().incr(key).expire(key, 1, 'NX').exec();
    return count;
  });
