// A listener is added after each reconnect, so every message is handled once more each time.

import { connect } from './connect.js';

async function chat(listenOn) {
  const [publisher, subscriber] = [connect(), connect()];
  const received = [];
  listenOn(subscriber, () => subscriber.on('message', (_, text) => received.push(text)));
  await subscriber.subscribe('chat');
  return { send: (text) => publisher.publish('chat', text), received };
}

export const wrong = () => chat((subscriber, listen) => subscriber.on('ready', listen));

export const right = () => chat((_, listen) => listen());
