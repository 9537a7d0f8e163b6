// The application asks Sentinel for the primary's address once, and keeps dialling it after a failover.

import { connect } from './connect.js';

const counter = (redis) => ({ count: () => redis.incr('visits') });
const sentinels = () => JSON.parse(process.env.REDIS_SENTINELS);

export async function wrong() {
  const [{ host, port }] = sentinels();
  const sentinel = connect({}, `redis://${host}:${port}`);
  const address = await sentinel.call('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
  return counter(connect({ maxRetriesPerRequest: 5 }, `redis://${address.join(':')}`));
}

// With `sentinels`, ioredis ignores the URL, and asks again before each connection.
export const right = () => counter(connect({ sentinels: sentinels(), name: 'mymaster' }));
