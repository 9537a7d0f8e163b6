/** Tests WAIT and FAILOVER on a cluster. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { n1, n2, n3 } from '../../core/raft/node.ts';
import { stopTime, watchTimers } from '../runtime/stopped-time.ts';
import { startElected } from './test-cluster.ts';

test('WAIT returns the number of followers that have stored the writes of the connection', async (t) => {
  const cluster = await startElected(t);
  const [leader, follower] = cluster.nodes;
  const client = await leader.connect(t);
  client.send('set k 1', 'wait 2 0');
  assert.deepEqual(await client.values(2), ['+OK', 2]);
  cluster.isolate(n2);
  client.send('set k 2', 'wait 1 0', 'wait 2 20', 'get k');
  assert.deepEqual(await client.values(4), ['+OK', 1, 1, '2']);
  const other = await follower.connect(t);
  assert.match(String(await other.ask('wait 1 0')), /^-not leader, leader is n1 at /);
  await other.ask('raft follower readonly');
  assert.match(String(await other.ask('wait 1 0')), /^-ERR WAIT cannot be used/);
});

test("WAITAOF waits for the leader's own disk even after the followers have committed the write", async (t) => {
  const [leader, follower] = (await startElected(t)).nodes;
  const [client, other] = [await leader.connect(t), await follower.connect(t)];
  leader.isDiskWorking = false;
  client.send('set k 1', 'waitaof 0 2 0', 'waitaof 1 0 10', 'waitaof 1 2 0');
  assert.deepEqual(await client.values(3), ['+OK', [0, 2], [0, 2]]);
  await leader.until(() => leader.service.replicaWaits.size === 1);
  leader.resumeDisk();
  assert.deepEqual(await client.value(), [1, 2]);
  assert.match(String(await client.ask('waitaof 2 0 0')), /^-ERR value is out of range/);
  await client.check(
    ['waitaof 0 01 0', '-ERR value is out of range, must be positive'],
    ['waitaof 0 0 9223372036854775807', '-ERR timeout is out of range'],
  );
  other.send(
    'raft follower readonly',
    'waitaof 0 0 0',
    'raft follower proxy',
    'set k 2',
    'waitaof 1 2 0',
  );
  const [, refusal, , , forwarded] = await other.values(5);
  assert.match(String(refusal), /^-ERR WAITAOF cannot be used with replica/);
  assert.deepEqual(forwarded, [1, 2]);
});

test('WAIT ends when enough followers have the write, on CLIENT UNBLOCK, or when the client disconnects', async (t) => {
  const cluster = await startElected(t);
  const [leader] = cluster.nodes;
  const [client, other] = [await leader.connect(t), await leader.connect(t)];
  cluster.isolate(n2);
  const { replicaWaits } = leader.service;
  // This timeout is longer than a Node timer supports.
  client.send('set k 1', 'wait 2 9000000000000000');
  assert.equal(await client.value(), '+OK');
  await leader.until(() => replicaWaits.size === 1);
  cluster.shouldDrop = () => false;
  leader.clock.advance(50);
  assert.equal(await client.value(), 2);
  client.send('client id', 'wait 3 0', 'get k');
  const id = await client.value();
  await leader.until(() => replicaWaits.size === 1);
  assert.equal(await other.ask(`client unblock ${id}`), 1);
  assert.deepEqual(await client.values(2), [2, '1']);
  client.send('wait 3 0');
  await leader.until(() => replicaWaits.size === 1);
  client.socket.end();
  await leader.until(() => replicaWaits.size === 0);
});

test('a leader change fails a pending WAIT, unless the client asked to have its commands forwarded to the leader', async (t) => {
  const { nodes } = await startElected(t);
  const [leader, follower] = nodes;
  const [client, forwarded] = [await leader.connect(t), await leader.connect(t)];
  assert.equal(await forwarded.ask('raft follower proxy'), '+OK');
  for (const each of [client, forwarded]) each.send('wait 3 0');
  await leader.until(() => leader.service.replicaWaits.size === 2);
  assert.equal(await (await leader.connect(t)).ask('raft transfer n2'), '+OK');
  assert.match(String(await client.value()), /^-not leader/);
  await follower.until(() => follower.service.replicaWaits.size === 1);
});

test('WAIT sent to a follower covers the writes that the follower forwarded to the leader', async (t) => {
  const { nodes } = await startElected(t, { settings: { follower: 'proxy' } });
  const client = await nodes[1].connect(t);
  client.send('set k 1', 'wait 2 0', 'get k');
  assert.deepEqual(await client.values(3), ['+OK', 2, '1']);
});

test('FAILOVER TO transfers leadership to the named follower', async (t) => {
  const { nodes } = await startElected(t);
  const [leader, , other] = nodes;
  const client = await leader.connect(t);
  assert.match(
    String(await client.ask('failover to 127.0.0.1 1')),
    /^-ERR FAILOVER target HOST and PORT/,
  );
  client.send(`failover to 127.0.0.1 ${other.port}`);
  await other.until(() => other.replica.raftState.role === 'leader');
  assert.equal(await client.value(), '+OK');
  assert.match(String(await client.ask('failover')), /^-ERR FAILOVER is not valid when server/);
  assert.notEqual(other.replica.raftState.leaderId, n1);
});

test('FAILOVER replies when the transfer begins, and refuses the options that it cannot honour', async (t) => {
  const cluster = await startElected(t);
  const [leader, , other] = cluster.nodes;
  const client = await leader.connect(t);
  const to = `failover to 127.0.0.1 ${other.port}`;
  await client.check([`${to} timeout 5`, /neither TIMEOUT nor FORCE/], [`${to} force`, /neither/]);
  cluster.isolate(n3);
  await client.check([to, '+OK']);
  await leader.until(() => Boolean(leader.replica.raftState.leadership?.transfer));
  await client.check(
    [to, '-ERR FAILOVER already in progress.'],
    ['failover abort', /cannot be aborted/],
    ['raft follower moved', '+OK'],
    [to, /not allowed in cluster mode/],
  );
});

test('a WAIT that moves to a new leader keeps the rest of its timeout, and can be ended there with an error', async (t) => {
  const pass = stopTime(t);
  const [old, next] = (await startElected(t, { settings: { follower: 'proxy' } })).nodes;
  const [client, admin] = [await old.connect(t), await old.connect(t)];
  const timers = watchTimers(t);
  client.send('wait 3 90000');
  await old.until(() => old.service.replicaWaits.size === 1);
  pass(20_000);
  await admin.check(['raft transfer n2', '+OK']);
  await next.until(() => next.service.replicaWaits.size === 1);
  assert.ok(timers.wasSet(70_000));
  const forwarded = [...next.service.connections].find(({ isWaiting }) => isWaiting);
  await (await next.connect(t)).check([`client unblock ${forwarded?.client.id} error`, 1]);
  assert.match(String(await client.value()), /^-UNBLOCKED client unblocked/);
});
