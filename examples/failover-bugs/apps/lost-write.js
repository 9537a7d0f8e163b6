// Redis acknowledges a write before a replica has it, so a failover can undo the write.

import { connect } from './connect.js';

function shop(isSafe) {
  const redis = connect();
  return {
    /** Resolves with true if the order is confirmed to the customer. */
    order: (id) => redis.sadd('orders', id).then(() => isSafe(redis)),
    has: async (id) => (await redis.sismember('orders', id)) === 1,
  };
}

export const wrong = () => shop(() => true);

// WAIT makes a loss unlikely, but does not rule it out: the other replica may be the one that is promoted.
export const right = () => shop(async (redis) => (await redis.wait(1, 500)) >= 1);
