/** What a follower in mode `moved` redirects. redis/cluster-replica compares every command with Redis Cluster. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { ClientConnection, readWithoutRedirect } from '../../../src/node/client/index.ts';
import { keySlot } from '../../../src/node/server/forward/redirection.ts';
import { startElected } from './test-cluster.ts';

async function start(t: TestContext) {
  const { nodes } = await startElected(t, { settings: { follower: 'moved' } });
  const [leader, follower] = nodes;
  const atLeader = await leader.connect(t);
  await atLeader.check(['set a 1', '+OK']);
  const moved = (key: string, to = leader) => `-MOVED ${keySlot(key)} 127.0.0.1:${to.port}`;
  return { leader, follower, atLeader, client: await follower.connect(t), moved };
}

test('a follower redirects reads of keys, except between READONLY and READWRITE or RESET', async (t) => {
  const { client, moved } = await start(t);
  const reads = ['get a', 'watch a', 'memory usage a', 'eval_ro return 1 a', 'xread streams a 0'];
  for (const undo of ['readwrite', 'reset']) {
    for (const read of reads) await client.check([read, moved('a')]);
    await client.check(
      ['dbsize', 1],
      ['readonly', '+OK'],
      ['asking', '+OK'],
      ['get a', '1'],
      ['watch a', '+OK'],
      ['set a 2', moved('a')],
      [undo, /^\+/],
      ['get a', moved('a')],
    );
  }
});

test('a script runs on a follower only after READONLY, and then until it writes', async (t) => {
  const { client, moved } = await start(t);
  await client.check(
    ["eval_ro return(redis.call('get','a')) 0", moved('')],
    ["eval return(redis.call('get','a')) 1 a", moved('a')],
    ['readonly', '+OK'],
    ["eval return(redis.call('get','a')) 1 a", '1'],
    ["eval return(redis.call('del','a')) 1 a", /^-READONLY/],
    ['eval #!lua\nreturn(1) 1 a', moved('a')],
  );
});

test('a redirect inside MULTI aborts the transaction, but a redirected WATCH does not abort the next', async (t) => {
  const { client, moved } = await start(t);
  await client.check(
    ['multi', '+OK'],
    ['get a', moved('a')],
    ['exec', /^-EXECABORT/],
    ['watch a', moved('a')],
    ['readonly', '+OK'],
    ['multi', '+OK'],
    ['get a', '+QUEUED'],
    ['exec', ['1']],
    ['multi', '+OK'],
    ['del a', moved('a')],
    ['exec', /^-EXECABORT/],
  );
});

test('a former leader redirects the reads that were queued or waiting on it', async (t) => {
  const { leader, follower, atLeader, moved } = await start(t);
  const [waiting, admin] = [await leader.connect(t), await leader.connect(t)];
  waiting.send('xread block 0 streams s $');
  while ((await admin.info()).blocked_clients === 0);
  await atLeader.check(['multi', '+OK'], ['get a', '+QUEUED']);
  await admin.check(['raft transfer n2', '+OK']);
  assert.match(String(await waiting.value()), /^-(MOVED|CLUSTERDOWN) /);
  await atLeader.check(['exec', moved('a', follower)]);
});

test('our own programs can read on a follower', async (t) => {
  const { follower } = await start(t);
  using connection = await ClientConnection.open(
    { host: '127.0.0.1', port: follower.port },
    30_000,
  );
  const reply = await readWithoutRedirect(['get', 'a'], (words) => connection.ask(words));
  assert.deepEqual(reply, { type: 'bulk', bytes: '1' });
});

test('a client that keeps its writes in order cannot write after a redirect, even once the node leads', async (t) => {
  const { atLeader, follower, client, moved } = await start(t);
  await client.check(['raft follower moved forwarder', '+OK'], ['incr a', moved('a')]);
  await atLeader.check(['raft transfer n2', '+OK']);
  await follower.until(() => follower.replica.raftState.role === 'leader');
  await client.check(['incr a', /^-(MOVED|CLUSTERDOWN) /], ['get a', '1']);
});
