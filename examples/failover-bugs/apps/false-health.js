// A replica answers PING, so a health check that only pings passes while every write fails.

import { connect } from './connect.js';

function service(probe) {
  const redis = connect({ commandTimeout: 5000, reconnectOnError: null });
  const works = (command) =>
    command.then(
      () => true,
      () => false,
    );
  return {
    isHealthy: () => works(probe(redis)),
    save: () => works(redis.set('greeting', 'hello')),
  };
}

export const wrong = () => service((redis) => redis.ping());

export const right = () => service((redis) => redis.set('health', 1, 'EX', 10));
