/** Tests that a connection which the node has closed plays no part in the very next command. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { startLeader } from './test-node.ts';

/** Connects `ann` with the id 2. She never closes her half of the connection, so the node cannot wait for that. */
async function connected(t: TestContext) {
  const node = await startLeader(t);
  const admin = await node.connect(t);
  await admin.check(['acl setuser ann on nopass ~* &* +@all', '+OK']);
  const ann = await node.connect(t, { allowHalfOpen: true });
  await ann.check(['auth ann x', '+OK']);
  return { node, admin, ann };
}

const subscriptions = [
  ['subscribe news', 'publish news x', 'pubsub numsub news', ['news', 0]],
  ['psubscribe n*', 'publish news x', 'pubsub numpat', 0],
  ['ssubscribe news', 'spublish news x', 'pubsub shardnumsub news', ['news', 0]],
] as const;

for (const ending of ['client kill id 2', 'acl deluser ann', 'acl setuser ann resetchannels']) {
  test(`the commands behind "${ending}" find no subscription of that client`, async (t) => {
    for (const [subscribe, publish, count, none] of subscriptions) {
      const { admin, ann } = await connected(t);
      await ann.ask(subscribe);
      admin.send(ending, publish, count);
      assert.deepEqual((await admin.values(3)).slice(1), [0, none]);
      await ann.ended();
      assert.equal(ann.received, '');
    }
  });
}

test('the commands behind CLIENT KILL neither list, count, unblock nor kill that client', async (t) => {
  const { node, admin, ann } = await connected(t);
  ann.send('blpop jobs 0');
  await node.until(() => node.service.waitingClients.size === 1);
  admin.send(
    'client kill id 2',
    'client list id 2',
    'client unblock 2',
    'client kill id 2',
    'info',
  );
  const replies = await admin.values(5);
  assert.deepEqual(replies.slice(0, 4), [1, '', 0, 0]);
  assert.match(String(replies[4]), /^connected_clients:1\r$.*^blocked_clients:0\r$/ms);
});

test('a blocked client that a transaction kills takes no item from it, and its queued commands never run', async (t) => {
  const { node, admin, ann } = await connected(t);
  ann.send('blpop jobs 0', 'set later 1');
  await node.until(() => node.service.waitingClients.size === 1);
  admin.send('multi', 'client kill id 2', 'rpush jobs x', 'exec');
  assert.deepEqual((await admin.values(4))[3], [1, 1]);
  await admin.check(['set barrier 1', '+OK'], ['llen jobs', 1], ['exists later', 0]);
});

test('a monitor sees no command that runs after its user is deleted', async (t) => {
  const { admin, ann } = await connected(t);
  await ann.check(['monitor', '+OK']);
  admin.send('acl deluser ann', 'publish news secret');
  await ann.ended();
  assert.doesNotMatch(ann.received, /secret/);
});

test('a client that has quit is neither a subscriber nor listed', async (t) => {
  const { admin, ann } = await connected(t);
  await ann.ask('subscribe news');
  await ann.check(['quit', '+OK']);
  await admin.check(['pubsub numsub news', ['news', 0]], ['client list id 2', '']);
});

test('a client that has quit gets no more messages while its output is still unsent', async (t) => {
  const { node, admin, ann } = await connected(t);
  await ann.ask('subscribe news');
  const [, { socket } = assert.fail()] = node.service.connections;
  Object.defineProperty(socket, 'writableLength', { value: 1 });
  await ann.check(['quit', '+OK']);
  await admin.check(['client list id 2', /^id=2 /], ['publish news x', 0]);
});

test('a client that quits still hears of its own last write', async (t) => {
  const node = await startLeader(t, { settings: { notifyKeyspaceEvents: 'KA' } });
  const client = await node.connect(t);
  await client.ask('hello 3');
  await client.ask('subscribe __keyspace@0__:key');
  client.send('set key 1', 'quit');
  assert.match(await client.closed(), /message/);
});
