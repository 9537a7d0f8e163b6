// A replica accepts PUBLISH, but only its own subscribers hear it. A connection that only publishes never gets READONLY.

import { connect } from './connect.js';

async function chat(beforeSending) {
  const [publisher, subscriber] = [connect(), connect()];
  const received = [];
  subscriber.on('message', (_, text) => received.push(text));
  await Promise.all([publisher.ping(), subscriber.subscribe('chat')]);
  async function send(text) {
    await beforeSending(publisher);
    await publisher.publish('chat', text);
  }
  return { send, received };
}

export const wrong = () => chat(() => {});

// A write gets READONLY from a replica, which makes the publisher reconnect.
export const right = () => chat((publisher) => publisher.set('chat:last-sent', Date.now()));
