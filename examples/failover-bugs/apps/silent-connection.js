// A subscriber only listens, so it never notices that the host at the other end is gone. The same goes for a blocked reader.

import { connect } from './connect.js';

async function chat(options) {
  const [publisher, subscriber] = [connect(), connect(options)];
  const received = [];
  subscriber.on('message', (_, text) => received.push(text));
  await subscriber.subscribe('chat');
  // A ping helps only if something happens when its answer does not come.
  const pings = setInterval(() => subscriber.ping().catch(() => {}), 500).unref();
  subscriber.once('end', () => clearInterval(pings));
  return { send: (text) => publisher.publish('chat', text), received };
}

export const wrong = () => chat({});

export const right = () => chat({ socketTimeout: 1000 });
