// After a planned failover, an open connection leads to a replica, which answers every write with READONLY.

import { connect, leaveDemotedPrimary } from './connect.js';

function sessions(options) {
  const redis = connect(options);
  return { save: (user) => redis.set(`session:${user}`, Date.now()) };
}

export const wrong = () => sessions({ reconnectOnError: null });

export const right = () => sessions({ reconnectOnError: leaveDemotedPrimary });
