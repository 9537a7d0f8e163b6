// A client that has used up its attempts to reconnect stays closed for good.

import { connect } from './connect.js';

function counter(retryStrategy) {
  const redis = connect({ retryStrategy });
  return { count: () => redis.incr('visits') };
}

export const wrong = () => counter((attempt) => (attempt > 3 ? null : 100));

export const right = () => counter((attempt) => Math.min(attempt * 100, 2000));
