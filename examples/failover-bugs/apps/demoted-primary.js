// After a planned failover, an open connection leads to a replica, which answers every write with READONLY.

import { connect } from './connect.js';

function sessions(options) {
  const redis = connect(options);
  return { save: (user) => redis.set(`session:${user}`, Date.now()) };
}

export const wrong = () => sessions({});

// With 2, ioredis reconnects and sends the command again.
export const right = () =>
  sessions({ reconnectOnError: ({ message }) => (message.includes('READONLY') ? 2 : false) });
