// A refused connection fails at once, so a client that retries without a delay fills a core and the log.

import { connect } from './connect.js';

async function service(retryStrategy) {
  const log = [];
  const redis = connect({ retryStrategy }).on('error', ({ message }) => log.push(message));
  await redis.ping();
  return { log };
}

export const wrong = () => service(() => 0);

export const right = () =>
  service((attempt) => Math.min(2 ** attempt * 50, 2000) + Math.random() * 50);
