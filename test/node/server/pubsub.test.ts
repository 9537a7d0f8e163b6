/**
 * Tests SUBSCRIBE, PUBLISH and related commands over a client connection. The expected replies are
 * those of Redis 7.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pushedBytesMax } from '../../../src/node/server/client/connection.ts';
import { subscriptionsMax } from '../../../src/node/server/pubsub/subscriptions.ts';
import type { Publication } from '../../../src/node/transport/index.ts';
import { n1, n2 } from '../../core/raft/node.ts';
import { startElected } from './test-cluster.ts';
import { startLeader, TestNode } from './test-node.ts';

test('PUBLISH delivers a message to subscribers of the channel and of matching patterns', async (t) => {
  const node = await startLeader(t);
  const [listener, publisher] = [await node.connect(t), await node.connect(t)];
  listener.send('subscribe news sport', 'psubscribe n*s s?ort');
  assert.deepEqual(await listener.values(4), [
    ['subscribe', 'news', 1],
    ['subscribe', 'sport', 2],
    ['psubscribe', 'n*s', 3],
    ['psubscribe', 's?ort', 4],
  ]);
  assert.equal(await publisher.ask('publish news first'), 2);
  assert.equal(await publisher.ask('publish other second'), 0);
  assert.deepEqual(await listener.values(2), [
    ['message', 'news', 'first'],
    ['pmessage', 'n*s', 'news', 'first'],
  ]);
  listener.send('unsubscribe', 'punsubscribe n*s', 'unsubscribe');
  assert.deepEqual(await listener.values(4), [
    ['unsubscribe', 'news', 3],
    ['unsubscribe', 'sport', 2],
    ['punsubscribe', 'n*s', 1],
    ['unsubscribe', null, 1],
  ]);
  assert.equal(await publisher.ask('publish sport third'), 1);
});

test('an SSUBSCRIBE client receives messages from SPUBLISH, but not from PUBLISH to the same channel name', async (t) => {
  const node = await startLeader(t);
  const [listener, publisher] = [await node.connect(t), await node.connect(t)];
  assert.deepEqual(await listener.ask('ssubscribe news'), ['ssubscribe', 'news', 1]);
  assert.equal(await publisher.ask('publish news first'), 0);
  assert.equal(await publisher.ask('spublish news second'), 1);
  assert.deepEqual(await listener.value(), ['smessage', 'news', 'second']);
  assert.deepEqual(await publisher.ask('pubsub shardnumsub news other'), ['news', 1, 'other', 0]);
  assert.deepEqual(await publisher.ask('pubsub channels'), []);
});

test('a subscribed RESP2 client cannot run ordinary commands until it leaves subscribed mode', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await client.ask('subscribe news');
  assert.equal(
    await client.ask('get a'),
    "-ERR Can't execute 'get': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are " +
      'allowed in this context',
  );
  assert.deepEqual(await client.ask('ping'), ['pong', '']);
  assert.equal(await client.ask('reset'), '+RESET');
  assert.equal(await client.ask('get a'), null);
});

test('a subscribed RESP3 client can run ordinary commands and receives messages as pushes', async (t) => {
  const node = await startLeader(t);
  const [listener, publisher] = [await node.connect(t), await node.connect(t)];
  await listener.ask('hello 3');
  await listener.ask('subscribe news');
  assert.equal(await listener.ask('set a 1'), '+OK');
  assert.equal(await listener.ask('ping'), '+PONG');
  await publisher.ask('publish news first');
  assert.equal(await listener.take(4), '>3\r\n');
});

test('PUBLISH sends the message to all other members', async (t) => {
  const sent: Publication[] = [];
  const node = await TestNode.start(t, {
    voters: [n1, n2],
    publish: (publications) => sent.push(...publications),
  });
  const client = await node.connect(t);
  assert.equal(await client.ask('publish news first'), 0);
  assert.deepEqual(sent, [
    {
      ...{ type: 'Publish', from: n1, to: n2, term: 0 },
      ...{ isSharded: false, channel: 'news', text: 'first' },
    },
  ]);
});

test('a message published by a script is delivered exactly once on each node', async (t) => {
  const { nodes } = await startElected(t);
  const [leader, follower] = nodes;
  const beats = setInterval(() => leader.clock.advance(50), 10);
  t.after(() => clearInterval(beats));
  const listeners = [await leader.connect(t), await follower.connect(t)];
  const client = await leader.connect(t);
  for (const listener of listeners) await listener.ask('subscribe news');
  const publish = (text: string) => client.ask(`eval redis.call('publish','news','${text}') 0`);
  await publish('first');
  await publish('second');
  for (const listener of listeners) {
    assert.deepEqual(await listener.values(2), [
      ['message', 'news', 'first'],
      ['message', 'news', 'second'],
    ]);
  }
});

test('PUBSUB counts the subscriptions at this node', async (t) => {
  const node = await startLeader(t);
  const [listener, client] = [await node.connect(t), await node.connect(t)];
  listener.send('subscribe news sport', 'psubscribe n*');
  await listener.values(3);
  assert.deepEqual(await client.ask('pubsub channels n*'), ['news']);
  assert.deepEqual(await client.ask('pubsub numsub news nobody'), ['news', 1, 'nobody', 0]);
  assert.equal(await client.ask('pubsub numpat'), 1);
  listener.socket.destroy();
  await node.until(() => node.service.connections.size === 1);
  assert.equal(await client.ask('pubsub numpat'), 0);
  assert.deepEqual(await client.ask('pubsub channels'), []);
});

test('SUBSCRIBE beyond the subscription limit is rejected', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  const names = Array.from({ length: subscriptionsMax + 1 }, (_, at) => at).join(' ');
  assert.match(String(await client.ask(`subscribe ${names}`)), /^-ERR too many subscriptions/);
  assert.equal(await client.ask('get a'), null);
  await client.ask('psubscribe a');
  await client.check(
    [`subscribe${' a'.repeat(subscriptionsMax)}`, /^-ERR too many/],
    [`subscribe${' a'.repeat(subscriptionsMax - 1)}`, ['subscribe', 'a', 2]],
  );
});

test('a subscriber that does not read is disconnected before it uses much memory', async (t) => {
  const node = await startLeader(t);
  const [listener, publisher] = [await node.connect(t), await node.connect(t)];
  await listener.ask('subscribe news');
  listener.socket.pause();
  const text = 'x'.repeat(1024 * 1024);
  for (let sent = 0; sent < 4 * pushedBytesMax; sent += text.length) {
    if ((await publisher.ask(`publish news ${text}`)) === 0) break;
  }
  assert.equal(await publisher.ask('publish news last'), 0);
  assert.ok(node.service.clientMemory.bytes < 1024 * 1024);
});

test('keyspace notifications are published once CONFIG SET enables them', async (t) => {
  const node = await startLeader(t);
  const [client, listener] = [await node.connect(t), await node.connect(t)];
  await listener.ask('psubscribe __key*');
  assert.equal(await client.ask('config set notify-keyspace-events KEA'), '+OK');
  assert.deepEqual(await client.ask('config get notify-keyspace-events'), [
    'notify-keyspace-events',
    'AKE',
  ]);
  client.send('select 2', 'set k v px 1');
  await client.values(2);
  const channels = async (count: number) =>
    ((await listener.values(count)) as string[][]).map(([, , channel, text]) => [channel, text]);
  assert.deepEqual(await channels(4), [
    ['__keyspace@2__:k', 'set'],
    ['__keyevent@2__:set', 'k'],
    ['__keyspace@2__:k', 'expire'],
    ['__keyevent@2__:expire', 'k'],
  ]);
  node.clock.advance(5);
  assert.deepEqual(await channels(2), [
    ['__keyspace@2__:k', 'expired'],
    ['__keyevent@2__:expired', 'k'],
  ]);
  await client.ask('config set notify-keyspace-events Eg');
  await client.ask('set k v');
  await client.ask('del k');
  assert.deepEqual(await channels(1), [['__keyevent@2__:del', 'k']]);
});

test('a read of a missing key publishes keymiss, but only with the class m', async (t) => {
  const node = await startLeader(t);
  const [client, listener] = [await node.connect(t), await node.connect(t)];
  await listener.ask('subscribe __keyevent@0__:keymiss');
  await client.check(['config set notify-keyspace-events EA', '+OK'], ['get unheard', null]);
  await client.check(['config set notify-keyspace-events Em', '+OK'], ['watch unheard', '+OK']);
  await client.check(['get heard', null]);
  assert.deepEqual(await listener.values(1), [['message', '__keyevent@0__:keymiss', 'heard']]);
});
