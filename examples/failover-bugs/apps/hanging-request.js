// Without a timeout, a command to a frozen Redis neither succeeds nor fails, so the fallback never runs.

import { connect } from './connect.js';

function shop(options) {
  const cache = connect(options);
  const priceFromDatabase = () => 10;
  return { price: async () => (await cache.get('price').catch(() => null)) ?? priceFromDatabase() };
}

export const wrong = () => shop({});

export const right = () => shop({ commandTimeout: 1000 });
