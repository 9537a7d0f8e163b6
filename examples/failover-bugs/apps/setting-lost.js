// CONFIG SET changes one server until it restarts, so the events that it has turned on stop.

import { connect } from './connect.js';

async function sessions(setUp) {
  const [redis, subscriber] = [connect(), connect()];
  const turnOnEvents = () => redis.config('SET', 'notify-keyspace-events', 'Eg');
  const ended = [];
  subscriber.on('message', (_, key) => ended.push(key));
  await Promise.all([turnOnEvents(), subscriber.subscribe('__keyevent@0__:del')]);
  setUp(redis, turnOnEvents);
  return { logIn: (user) => redis.set(user, 1), logOut: (user) => redis.del(user), ended };
}

export const wrong = () => sessions(() => {});

export const right = () =>
  sessions((redis, turnOnEvents) => redis.on('ready', () => turnOnEvents().catch(() => {})));
