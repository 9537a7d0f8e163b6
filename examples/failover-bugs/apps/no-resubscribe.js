// A subscription ends with its connection. Some clients renew it by themselves, and others leave that to the application.

import { connect } from './connect.js';

async function chat(setUp) {
  const [publisher, subscriber] = [connect(), connect({ autoResubscribe: false })];
  const received = [];
  subscriber.on('message', (_, text) => received.push(text));
  await subscriber.subscribe('chat');
  setUp(subscriber);
  return { send: (text) => publisher.publish('chat', text), received };
}

export const wrong = () => chat(() => {});

export const right = () =>
  chat((subscriber) => subscriber.on('ready', () => subscriber.subscribe('chat').catch(() => {})));
