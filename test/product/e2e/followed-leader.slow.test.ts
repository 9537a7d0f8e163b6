/**
 * Tests clients that follow the leader through a failover: Redis Cluster and Redis Sentinel clients
 * with default options, and plain clients whose commands a follower forwards. Every acknowledged
 * write must be applied exactly once.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { Cluster as ClusterClient, Redis } from 'ioredis';
import { createCluster } from 'redis';
import { type ClusterView, type FollowerMode, leaderOf } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { leaderAfter } from '../../helpers/lasting-leader.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';

interface Counter {
  incr(key: string): Promise<number>;
}

const host = '127.0.0.1';

/** Starts a cluster, and returns the ports of its nodes and a function that kills the leader. */
async function startFor(t: TestContext, follower: FollowerMode) {
  const cluster = await endWithTest(t, LocalCluster.start({ ...steadyTiming, port: 0, follower }));
  await cluster.waitForReady();
  return {
    ports: cluster.addresses().map(({ port }) => port),
    killLeader: async () => cluster.kill(await leaderAfter(cluster, null)),
  };
}

/** Increments a counter until 100 writes are acknowledged, and kills the leader after the tenth. */
async function countThroughFailover(client: Counter, killLeader: () => Promise<unknown>) {
  let uncertain = 0;
  for (let acknowledged = 1; acknowledged <= 100;) {
    const count = await client.incr('count').catch(() => null);
    if (count === null) {
      uncertain += 1;
      continue;
    }
    const isPlausible = count >= acknowledged && count <= acknowledged + uncertain;
    assert.ok(isPlausible, `${count} after ${acknowledged} answers and ${uncertain} errors`);
    if (acknowledged === 10) await killLeader();
    acknowledged += 1;
  }
}

test('ioredis in Cluster mode follows a failover without losing or repeating a write', async (t) => {
  const { ports, killLeader } = await startFor(t, 'moved');
  const client = new ClusterClient(ports.map((port) => ({ host, port })));
  t.after(() => client.disconnect());
  client.on('error', () => {});
  await countThroughFailover(client, killLeader);
});

test('node-redis in Cluster mode follows a failover without losing or repeating a write', async (t) => {
  const { ports, killLeader } = await startFor(t, 'moved');
  const client = createCluster({
    rootNodes: ports.map((port) => ({ url: `redis://${host}:${port}` })),
  });
  client.on('error', () => {});
  await client.connect();
  t.after(() => client.destroy());
  await countThroughFailover({ incr: (key) => client.incr(key) as Promise<number> }, killLeader);
});

test('ioredis in Sentinel mode follows a failover without losing or repeating a write', async (t) => {
  const { ports, killLeader } = await startFor(t, 'readonly');
  const client = endWithTest(
    t,
    new Redis({
      sentinels: ports.map((port) => ({ host, port })),
      name: 'any',
      reconnectOnError: ({ message }) => (message.startsWith('READONLY') ? 2 : false),
    }),
  );
  client.on('error', () => {});
  await countThroughFailover(client, killLeader);
});

test('a deposed leader returns no errors to its client if nodes are configured to proxy commands to the current leader', async (t) => {
  const cluster = await endWithTest(
    t,
    LocalCluster.start({ ...steadyTiming, port: 0, follower: 'proxy' }),
  );
  await cluster.waitForReady();
  const leader = await leaderAfter(cluster, null);
  const { port } = cluster.addresses().find(({ id }) => id === leader) ?? {};
  const client = endWithTest(t, new Redis(port as number, host, { maxRetriesPerRequest: 0 }));
  const counts = async (from: number) => {
    const all = Array.from({ length: 20 }, () => client.incr('count'));
    assert.deepEqual(
      await Promise.all(all),
      all.map((_, at) => from + at),
    );
  };
  await counts(1);
  await cluster.isolate(leader);
  const open = counts(21);
  const isReplaced = (view: ClusterView) => ![undefined, leader].includes(leaderOf(view)?.id);
  await cluster.waitUntil(isReplaced, 60_000, 'the next leader');
  await cluster.heal();
  await open;
});

test('a follower that proxies commands to the leader can become leader without failing any command, even a blocked BLPOP', async (t) => {
  const cluster = await endWithTest(
    t,
    LocalCluster.start({ ...steadyTiming, port: 0, follower: 'proxy' }),
  );
  await cluster.waitForReady();
  const { leader } = cluster.status();
  const next = cluster.addresses().find(({ id }) => id !== leader);
  assert.ok(next);
  const connect = () => endWithTest(t, new Redis(next.port, host, { maxRetriesPerRequest: 0 }));
  const names = ['a', 'b', 'c', 'd'];
  const client = connect();
  await client.incr('count');
  const taken = names.map((name) => connect().blpop(name, 0));
  await cluster.transfer(next.id);
  for (const name of names) await client.rpush(name, name);
  assert.deepEqual(
    await Promise.all(taken),
    names.map((name) => [name, name]),
  );
  const all = Array.from({ length: 100 }, () => client.incr('count'));
  assert.deepEqual(
    await Promise.all(all),
    all.map((_, at) => at + 2),
  );
});

test('a follower that proxies commands to the leader returns no errors to its client when the leader is killed', async (t) => {
  const cluster = await endWithTest(
    t,
    LocalCluster.start({ ...steadyTiming, port: 0, follower: 'proxy' }),
  );
  await cluster.waitForReady();
  const { leader, nodes } = await cluster.status();
  const follower = nodes.find(({ id }) => id !== leader);
  assert.ok(leader && follower?.respPort);
  const client = endWithTest(t, new Redis(follower.respPort, host, { maxRetriesPerRequest: 0 }));
  const all: Promise<number>[] = [];
  for (let count = 1; count <= 500; count += 1) {
    all.push(client.incr('count'));
    if (count === 250) await cluster.kill(leader);
    if (count % 10 === 0) await all.at(-1);
  }
  assert.deepEqual(
    await Promise.all(all),
    all.map((_, at) => at + 1),
  );
});
