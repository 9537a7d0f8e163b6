// Redis forgets its scripts in a restart, and a new primary may never have seen them.

import { connect } from './connect.js';

const script = "return redis.call('INCR', KEYS[1])";

async function counter(onError) {
  const redis = connect();
  const sha = await redis.script('LOAD', script);
  return { count: () => redis.evalsha(sha, 1, 'visits').catch((error) => onError(error, redis)) };
}

export const wrong = () => counter((error) => Promise.reject(error));

export const right = () =>
  counter((error, redis) =>
    error.message.startsWith('NOSCRIPT') ? redis.eval(script, 1, 'visits') : Promise.reject(error),
  );
