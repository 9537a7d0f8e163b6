// QUIT waits for an answer, so the application cannot stop while Redis hangs.

import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from './connect.js';

async function service(close) {
  const redis = connect();
  await redis.ping();
  return { stop: () => close(redis).then(() => 'stopped') };
}

export const wrong = () => service((redis) => redis.quit());

export const right = () =>
  service((redis) => Promise.race([redis.quit(), sleep(500)]).finally(() => redis.disconnect()));
