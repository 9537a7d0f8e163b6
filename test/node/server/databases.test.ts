/**
 * Tests SELECT over a client connection, including transactions, blocking commands and forwarding.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startElected } from './test-cluster.ts';
import { startLeader } from './test-node.ts';

test('SELECT is per connection, shows in CLIENT INFO, and is undone by RESET', async (t) => {
  const node = await startLeader(t);
  const [client, other] = [await node.connect(t), await node.connect(t)];
  client.send('select 3', 'set k three', 'rpush l 1', 'expire l 100');
  assert.deepEqual(await client.values(4), ['+OK', '+OK', 1, 1]);
  assert.equal(await other.ask('get k'), null);
  await other.ask('set k zero');
  const text = String(await other.ask('info keyspace'));
  assert.match(text, /^# Keyspace\r\ndb0:keys=1,expires=0,.*\r\ndb3:keys=2,expires=1,.*\r\n$/);
  assert.match(String(await client.ask('client info')), / db=3 /);
  await client.ask('reset');
  assert.equal(await client.ask('get k'), 'zero');
});

test('SELECT inside a transaction applies to the rest of the transaction and to later commands', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  client.send(
    'multi',
    'set k 0',
    'select 5',
    'set k 5',
    'ping',
    'exec',
    'get k',
    'select 0',
    'get k',
  );
  assert.deepEqual(await client.values(9), [
    ...['+OK', '+QUEUED', '+QUEUED', '+QUEUED', '+QUEUED'],
    ['+OK', '+OK', '+OK', '+PONG'],
    ...['5', '+OK', '0'],
  ]);
  client.send('watch k', 'set k 1', 'multi', 'select 5', 'exec', 'get k');
  assert.deepEqual((await client.values(6)).slice(4), [null, '1']);
});

test('a blocked BLPOP is woken only by data in its own database', async (t) => {
  const node = await startLeader(t);
  const [client, pusher] = [await node.connect(t), await node.connect(t)];
  client.send('select 2', 'blpop l 0');
  await node.until(() => node.service.waitingClients.size === 1);
  await pusher.ask('rpush l zero');
  assert.equal(node.service.waitingClients.size, 1);
  await pusher.ask('swapdb 0 2');
  assert.deepEqual(await client.values(2), ['+OK', ['l', 'zero']]);
});

test('a follower forwards each command with the database that its client selected', async (t) => {
  const { nodes } = await startElected(t, { settings: { follower: 'proxy' } });
  const client = await nodes[1].connect(t);
  client.send(
    'set k 0',
    'select 9',
    'set k 9',
    'multi',
    'append k !',
    'select 0',
    'append k ?',
    'exec',
  );
  assert.deepEqual((await client.values(8)).at(-1), [2, '+OK', 2]);
  const reader = await nodes[0].connect(t);
  reader.send('get k', 'select 9', 'get k');
  assert.deepEqual(await reader.values(3), ['0?', '+OK', '9!']);
});

test('a node configured to redirect with MOVED, as Redis Cluster does, rejects SELECT of any database but 0', async (t) => {
  const client = await (await startLeader(t, { settings: { follower: 'moved' } })).connect(t);
  assert.equal(await client.ask('select 1'), '-ERR SELECT is not allowed in cluster mode');
  assert.match(String(await client.ask('set k 1')), /^-ERR no database is selected/);
  assert.equal(await client.ask('select 0'), '+OK');
  assert.equal(await client.ask('set k 1'), '+OK');
});

test('commands on keys fail after a refused SELECT, whatever the reason', async (t) => {
  const node = await startLeader(t, { settings: { password: 'pw' } });
  const admin = await node.connect(t);
  await admin.check(
    ['auth pw', '+OK'],
    ['acl setuser ann on >pw ~* +@all -select +select|2', '+OK'],
  );
  for (const lines of [
    ['auth pw', 'select 16'],
    ['auth pw', 'select'],
    ['auth pw', 'select 1 2'],
    ['select 1', 'auth pw'],
    ['auth ann pw', 'select 1'],
    ['auth pw', 'raft session a b', 'select 1'],
    ['auth pw', 'subscribe news', 'select 1', 'unsubscribe'],
  ]) {
    const client = await node.connect(t);
    for (const line of lines) await client.ask(line);
    assert.match(String(await client.ask('set k 1')), /^-ERR no database is selected/, `${lines}`);
    await client.check(['select 2', '+OK'], ['set k 1', '+OK']);
  }
  await admin.check(['get k', null]);
  const ann = await node.connect(t);
  await ann.check(['auth ann pw', '+OK'], ['select 0', /^-NOPERM/], ['set k 0', '+OK']);
});
