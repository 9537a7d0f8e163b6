/** Tests of messaging: each published message reaches every subscriber exactly once. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createAdapter } from '@socket.io/redis-adapter';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';
import { shortPause } from '../../helpers/load.ts';
import { type CleanupScope, endWithTest } from '../../helpers/resources.ts';
import {
  closeAtEnd,
  connect,
  connectNodeRedis,
  listen,
  type Program,
  type Target,
} from './target.ts';

/** Starts a separate socket.io server on the shared Redis, with one client in the room `news`. */
async function enterRoom(t: CleanupScope, target: Target) {
  const [publisher, subscriber] = [connect(t, target), connect(t, target)];
  const server = closeAtEnd(t, new Server({ adapter: createAdapter(publisher, subscriber) }));
  server.on('connection', (socket) => {
    void socket.join('news');
  });
  const client = io(await listen(t, (http) => server.attach(http)), { transports: ['websocket'] });
  endWithTest(t, client);
  const heard: string[] = [];
  client.on('headline', (text: string) => heard.push(text));
  await once(client as unknown as NodeJS.EventEmitter, 'connect');
  return { server, heard };
}

export const socketIo: Program = async (t, target) => {
  const rooms = await Promise.all([enterRoom(t, target), enterRoom(t, target)]);
  const haveHeard = async (count: number) => {
    while (rooms.some(({ heard }) => heard.length < count)) await shortPause();
  };
  const [first, second] = rooms;
  // Wait until the two servers see each other's clients. fetchSockets rejects if the other server does not answer
  // within 5 s, so retry on errors.
  const socketsSeen = () => first.server.in('news').fetchSockets();
  while ((await socketsSeen().catch(() => [])).length < 2) await shortPause();
  first.server.to('news').emit('headline', 'one');
  second.server.to('news').emit('headline', 'two');
  await haveHeard(2);
  await target.killLeader();
  second.server.to('news').emit('headline', 'three');
  await haveHeard(3);
  for (const { heard } of rooms) assert.deepEqual([...heard].sort(), ['one', 'three', 'two']);
};

export const pubSub: Program = async (t, target) => {
  const [publisher, listener] = [connect(t, target), connect(t, target)];
  const other = await connectNodeRedis(t, target);
  const heard: string[] = [];
  listener.on('pmessage', (_pattern, channel, text) => heard.push(`${channel} ${text}`));
  await listener.psubscribe('news.*');
  const last = new Promise((resolve) => {
    void other.subscribe('news.sport', (text) => {
      heard.push(text);
      if (text === '3') resolve(null);
    });
  });
  await publisher.ping();
  while ((await publisher.pubsub('NUMSUB', 'news.sport'))[1] !== 1);
  assert.equal(await publisher.publish('news.sport', '1'), 2);
  await target.killLeader();
  assert.equal(await publisher.publish('news.sport', '2'), 2);
  assert.equal(await publisher.publish('news.sport', '3'), 2);
  await last;
  await listener.punsubscribe();
  assert.deepEqual(heard.sort(), ['1', '2', '3', 'news.sport 1', 'news.sport 2', 'news.sport 3']);
};
