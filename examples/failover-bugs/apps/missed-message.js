// Redis does not keep a message for a subscriber that is away. A local cache then misses its invalidation.

import { connect } from './connect.js';

async function shop(setUp) {
  const [redis, subscriber] = [connect(), connect()];
  const cache = new Map();
  subscriber.on('message', (_, key) => cache.delete(key));
  await subscriber.subscribe('changes');
  setUp(subscriber, cache);
  return {
    setPrice: (price) => redis.multi().set('price', price).publish('changes', 'price').exec(),
    async price() {
      if (!cache.has('price')) cache.set('price', await redis.get('price'));
      return cache.get('price');
    },
  };
}

export const wrong = () => shop(() => {});

// The cache is emptied only once the subscription is back, or a change could still slip through.
export const right = () =>
  shop((subscriber, cache) =>
    subscriber.on('ready', () => subscriber.subscribe('changes', () => cache.clear())),
  );
