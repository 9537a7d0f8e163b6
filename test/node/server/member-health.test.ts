/**
 * Tests when a node considers a member down, and the resulting Sentinel events. The clocks are
 * manual.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { NodeId } from '../../../src/core/raft/index.ts';
import { SentinelEvents } from '../../../src/node/server/forward/sentinel-events.ts';
import { topologyOf } from '../../../src/node/server/forward/topology.ts';
import { healthCheckIntervalMs } from '../../../src/node/server/index.ts';
import { n1, n2, n3 } from '../../core/raft/node.ts';
import { startElected } from './test-cluster.ts';
import { settings, type TestNode } from './test-node.ts';

const moved = { settings: { follower: 'moved' } } as const;

/**
 * Advances the clock of one node and runs its health checks, but not its Raft logic. The peers in `alive` keep sending
 * the periodic checksum messages that show that they are up.
 */
function pass(node: TestNode, ms: number, alive: readonly NodeId[]) {
  const { clock, service, replica, id: to } = node;
  const term = replica.raftState.currentTerm;
  clock.onAdvance = () => {};
  node.driver.stop();
  for (let passed = 0; passed < ms; passed += healthCheckIntervalMs.busy) {
    clock.advance(healthCheckIntervalMs.busy);
    for (const from of alive)
      service.health.heard({ type: 'Digests', from, to, term, digests: new Map() });
    service.checkHealth();
  }
}

/**
 * Returns a function that resolves with the events for `mymaster` since its last call. Addresses
 * are replaced by node ids.
 */
async function listen(t: TestContext, nodes: readonly TestNode[], at: TestNode) {
  const client = await at.connect(t);
  await client.ask('psubscribe *');
  const idAt = (port: string) => nodes.find((node) => node.port === Number(port))?.id ?? port;
  return async () => {
    client.send('ping');
    const events: string[] = [];
    for (;;) {
      const [kind, , channel, text = ''] = (await client.value()) as string[];
      if (kind === 'pong') return events.filter((event) => event.includes(' mymaster '));
      const short = text.replace(/127\.0\.0\.1[ :](\d+)/g, (_, port) => idAt(port));
      events.push(`${channel} ${short.replace(/[0-9a-f]{40} /, '')}`);
    }
  };
}

test('a follower reports a silent peer as down in CLUSTER and SENTINEL replies, until it hears from the peer again', async (t) => {
  const { nodes } = await startElected(t, moved);
  const [leader, follower, silent] = nodes;
  const events = await listen(t, nodes, follower);
  const client = await follower.connect(t);
  const ask = async (line: string) => JSON.stringify(await client.ask(line));
  const { downAfterMs } = follower.service.health;
  pass(follower, downAfterMs - healthCheckIntervalMs.busy, [n1]);
  assert.deepEqual(await events(), []);
  pass(follower, healthCheckIntervalMs.busy, [n1]);
  const texts = ['slave n3 n3 @ mymaster n1', 'sentinel n3 @ mymaster n1'];
  assert.deepEqual(await events(), [`+sdown ${texts[0]}`, `+sdown ${texts[1]}`]);
  const [[, , ...offered] = []] = (await client.ask('cluster slots')) as unknown[][][];
  const ports = offered.map(([, port]) => port);
  assert.deepEqual(ports, [leader.port, follower.port]);
  const line = new RegExp(`@${silent.port} slave,fail \\w{40} 0 0 1 disconnected`);
  assert.match(await ask('cluster nodes'), line);
  assert.match(
    await ask(`cluster replicas ${await (await leader.connect(t)).ask('cluster myid')}`),
    line,
  );
  assert.match(await ask('cluster shards'), /"online".*"online".*"fail"/);
  assert.match(await ask('cluster info'), /cluster_state:ok/);
  assert.match(await ask('sentinel replicas x'), /"flags","slave".*"s_down,slave,disconnected"/);
  assert.match(await ask('sentinel sentinels x'), /"flags","sentinel".*"s_down,sentinel,disc/);
  assert.match(await ask('sentinel ckquorum x'), /OK 2 usable/);
  pass(follower, healthCheckIntervalMs.busy, [n1, n3]);
  assert.deepEqual(await events(), [`-sdown ${texts[0]}`, `-sdown ${texts[1]}`]);
  assert.doesNotMatch(await ask('cluster nodes'), /fail/);
});

test('a node does not mark a peer down when the local clock jumps or the peer has announced a long task', async (t) => {
  const [, follower] = (await startElected(t)).nodes;
  const { service, replica, clock } = follower;
  pass(follower, healthCheckIntervalMs.busy, [n1, n3]);
  clock.advance(60_000);
  for (let count = 0; count < 1000; count += 1) service.checkHealth();
  assert.equal(service.health.isDown(n3), false);
  const term = replica.raftState.currentTerm;
  service.health.heard({ type: 'LongTurn', from: n1, to: n2, term, forMs: 5000 });
  pass(follower, 5000, []);
  assert.deepEqual([service.health.isDown(n1), service.health.isDown(n3)], [false, true]);
});

test('an isolated leader lists no replicas in ROLE, but still lists all nodes in CLUSTER SLOTS', async (t) => {
  const cluster = await startElected(t, moved);
  const [leader] = cluster.nodes;
  cluster.isolate(n1);
  const client = await leader.connect(t);
  await client.ask('ping');
  pass(leader, leader.service.health.downAfterMs, [n2, n3]);
  assert.deepEqual(await client.ask('role'), ['master', 1, []]);
  assert.match(String(await client.ask('info replication')), /connected_slaves:0\r\nmaster_/);
  assert.equal(((await client.ask('cluster slots')) as unknown[][])[0]?.length, 5);
  assert.equal(String(await client.ask('cluster nodes')).match(/slave,fail\? /g)?.length, 2);
  assert.match(String(await client.ask('cluster info')), /^cluster_state:fail.*pfail:16384/s);
  assert.match(String(await client.ask('sentinel ckquorum x')), /^-NOQUORUM 1 usable/);
  assert.match(String(await client.ask('sentinel failover mymaster')), /^-NOGOODSLAVE /);
});

test('a follower reports an unreachable leader as a failed master in CLUSTER and SENTINEL replies until a new one is elected', async (t) => {
  const cluster = await startElected(t, moved);
  const [old, next, other] = cluster.nodes;
  const events = await listen(t, cluster.nodes, other);
  const client = await other.connect(t);
  cluster.shouldDrop = () => true;
  other.clock.advance(settings.electionTimeoutMsMax);
  await other.until(() => other.replica.raftState.leaderId === null);
  assert.equal(((await client.ask('cluster slots')) as unknown[][][])[0]?.[2]?.[1], old.port);
  assert.match(String(await client.ask('cluster nodes')), /master,fail - .* 0-16383\n/);
  assert.match(String(await client.ask('sentinel master x')), /^name,x,.*,s_down,master,/);
  const address = ['127.0.0.1', String(old.port)];
  assert.deepEqual(await client.ask('sentinel get-master-addr-by-name x'), address);
  assert.deepEqual(await client.ask('role'), [
    'slave',
    '127.0.0.1',
    old.port,
    'connect',
    other.replica.raftState.commitIndex,
  ]);
  assert.match(String(await client.ask('cluster failover')), /^-ERR Master is down or failed/);
  assert.match(String(await client.ask('sentinel failover test')), /^-INPROG /);
  cluster.isolate(n1);
  await next.lead();
  assert.deepEqual(await events(), [
    '+sdown master mymaster n1',
    '+sdown sentinel n1 @ mymaster n1',
    '+odown master mymaster n1 #quorum 2/2',
    '+switch-master mymaster n1 n2',
    '+slave slave n1 n1 @ mymaster n2',
    '+sdown slave n1 n1 @ mymaster n2',
    '+slave slave n3 n3 @ mymaster n2',
  ]);
});

test('SENTINEL FAILOVER announces the new leader with +switch-master, and does not report the old leader as down', async (t) => {
  const { nodes } = await startElected(t, { settings: { follower: 'readonly' } });
  const [leader] = nodes;
  const [client, listener] = [await leader.connect(t), await leader.connect(t)];
  const events = await listen(t, nodes, nodes[2]);
  await listener.ask('subscribe +switch-master');
  assert.equal(await client.ask('sentinel failover other'), '-ERR No such master with that name');
  assert.equal(await client.ask('sentinel failover mymaster'), '+OK');
  const next = nodes.find(({ id }) => id === leader.replica.raftState.leaderId) ?? leader;
  assert.notEqual(next, leader);
  const moves = `127.0.0.1 ${leader.port} 127.0.0.1 ${next.port}`;
  const texts = (await listener.values(2)).map((message) => (message as string[])[2]);
  assert.deepEqual(texts, [`test ${moves}`, `mymaster ${moves}`]);
  assert.match(String(await client.ask('sentinel ckquorum x')), /^\+OK 3 usable/);
  await nodes[2].until(() => nodes[2].replica.raftState.leaderId === next.id);
  const channels = (await events()).map((event) => event.split(' ')[0]);
  assert.deepEqual(channels, ['+switch-master', '+slave', '+slave']);
});

test('CLUSTER FAILOVER makes a follower the leader, and returns NOPERM to a user without permission for it', async (t) => {
  const [leader, second, third] = (await startElected(t, moved)).nodes;
  const admin = await leader.connect(t);
  const notReplica = '-ERR You should send CLUSTER FAILOVER to a replica';
  assert.equal(await admin.ask('cluster failover'), notReplica);
  assert.equal(await admin.ask('acl setuser app on >a +@all -@admin'), '+OK');
  assert.equal(await admin.ask('acl setuser ops on >o +cluster|failover'), '+OK');
  const client = await second.connect(t);
  // A linearizable read brings the follower up to date.
  await client.ask('dbsize');
  assert.equal(await client.ask('auth app a'), '+OK');
  for (const line of ['cluster failover', 'sentinel failover mymaster', 'debug sleep 0'])
    assert.match(String(await client.ask(line)), /^-NOPERM /);
  assert.equal(await client.ask('auth ops o'), '+OK');
  assert.equal(await client.ask('cluster failover now'), '-ERR syntax error');
  assert.equal(await client.ask('cluster failover'), '+OK');
  assert.equal(second.replica.raftState.role, 'leader');
  await third.until(() => third.replica.raftState.leaderId === n2);
  assert.equal(await (await third.connect(t)).ask('cluster failover takeover'), '+OK');
  assert.equal(third.replica.raftState.role, 'leader');
});

test('SENTINEL MASTERS lists the leader under the configured name, the cluster name and "mymaster"', async (t) => {
  const [leader] = (await startElected(t, { settings: { masterName: 'shop' } })).nodes;
  const masters = (await (await leader.connect(t)).ask('sentinel masters')) as string[][];
  const names = masters.map(([, name]) => name);
  assert.deepEqual(names, ['shop', 'test', 'mymaster']);
});

test('an idle node checks peer health more often when a silent peer is close to timing out', async (t) => {
  const { nodes } = await startElected(t, moved);
  const [, follower] = nodes;
  const { health } = follower.service;
  pass(follower, healthCheckIntervalMs.busy, [n1, n3]);
  assert.ok(health.isSettled);
  let silentMs = health.silentMs(n3);
  while (health.isSettled) {
    follower.clock.advance(healthCheckIntervalMs.idle);
    health.check();
    silentMs += healthCheckIntervalMs.idle;
    assert.equal(health.silentMs(n3), silentMs);
  }
  assert.ok(!health.isDown(n3));
});

test('a leader whose connection ends is down despite late messages, and is up once it is heard again', async (t) => {
  const { nodes } = await startElected(t);
  const [, follower] = nodes;
  const events = await listen(t, nodes, follower);
  follower.service.health.lost(n1);
  for (const channel of ['+sdown', '-sdown']) {
    pass(follower, healthCheckIntervalMs.busy, [n1, n3]);
    assert.deepEqual(await events(), [
      `${channel} master mymaster n1`,
      `${channel} sentinel n1 @ mymaster n1`,
    ]);
  }
});

test('a change of leader is announced as a failure only if it is the old leader that is down', async (t) => {
  const [, follower] = (await startElected(t)).nodes;
  const before = topologyOf(follower.service);
  for (const [down, expected] of [
    [n1, /^\+sdown \+odown \+new-epoch \+switch-master/],
    [n3, /^\+new-epoch \+switch-master/],
  ] as const) {
    const events = new SentinelEvents();
    events.take(before, 1);
    const members = before.members.map((member) => ({ ...member, isDown: member.id === down }));
    const now = {
      ...before,
      members,
      master: members[1] ?? null,
      replicas: members.toSpliced(1, 1),
    };
    assert.match(
      events
        .take(now, 2)
        .map(({ channel }) => channel)
        .join(' '),
      expected,
    );
  }
});

test('a member that was down when it left is up when it joins again', async (t) => {
  const [, follower] = (await startElected(t)).nodes;
  follower.service.health.lost(n3);
  for (const voters of [
    [n1, n2],
    [n1, n2, n3],
  ]) {
    Object.defineProperty(follower.replica.raftState, 'configuration', {
      value: { voters, learners: [] },
      configurable: true,
    });
    pass(follower, healthCheckIntervalMs.busy, [n1]);
  }
  assert.equal(follower.service.health.isDown(n3), false);
});
