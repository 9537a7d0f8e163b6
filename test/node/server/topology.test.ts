/** Tests how clients of Redis Cluster and Redis Sentinel find the leader. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { n1 } from '../../core/raft/node.js';
import { startCluster, startElected } from './test-cluster.js';

const moved = { settings: { follower: 'moved' } } as const;

test('every node names the leader as the owner of all slots', async (t) => {
  const { nodes } = await startElected(t, moved);
  const ids = new Map<number, unknown>();
  for (const node of nodes) ids.set(node.port, await (await node.connect(t)).ask('cluster myid'));
  const [leader, ...followers] = nodes;
  for (const node of nodes) {
    const client = await node.connect(t);
    const shown = ({ port }: { readonly port: number }) => ['127.0.0.1', port, ids.get(port), []];
    const slots = [[0, 16383, shown(leader), ...followers.map(shown)]];
    assert.deepEqual(await client.ask('cluster slots'), slots);
    assert.match(String(await client.ask('cluster info')), /^cluster_state:ok\r\n/);
    const lines = String(await client.ask('cluster nodes'))
      .trimEnd()
      .split('\n');
    assert.equal(lines.length, 3);
    assert.match(lines[0] ?? '', /^[0-9a-f]{40} .*master - 0 0 1 connected 0-16383$/);
    assert.equal(lines.filter((line) => / (myself,)?slave [0-9a-f]{40} /.test(line)).length, 2);
    assert.equal(lines.filter((line) => line.includes('myself,')).length, 1);
    assert.match(String(await client.ask('info')), /cluster_enabled:1/);
  }
});

test('CLUSTER subcommands present the Raft cluster as one Redis Cluster shard with two replicas', async (t) => {
  const [leader] = (await startElected(t, moved)).nodes;
  const client = await leader.connect(t);
  assert.equal(await client.ask('mset {a}1 x {a}2 x b x'), '+OK');
  const slot = await client.ask('cluster keyslot a');
  assert.equal(slot, 15495);
  assert.equal(await client.ask(`cluster countkeysinslot ${slot}`), 2);
  assert.equal(await client.ask('cluster countkeysinslot 16384'), '-ERR Invalid slot');
  const id = await client.ask('cluster myid');
  assert.equal(((await client.ask(`cluster replicas ${id}`)) as unknown[]).length, 2);
  assert.equal(await client.ask('cluster replicas x'), '-ERR Unknown node x');
  assert.deepEqual(await client.ask('cluster links'), []);
  assert.equal(((await client.ask('cluster shards')) as unknown[]).length, 1);
  for (const line of ['readonly', 'readwrite', 'asking'])
    assert.equal(await client.ask(line), '+OK');
});

test('ROLE names the leader and its followers', async (t) => {
  const { nodes } = await startElected(t);
  const [leader, ...followers] = nodes;
  const asFollower = (port: number) => ['127.0.0.1', String(port), '1'];
  assert.deepEqual(await (await leader.connect(t)).ask('role'), [
    ...['master', 1],
    followers.map(({ port }) => asFollower(port)),
  ]);
  const role = (await (await nodes[1].connect(t)).ask('role')) as unknown[];
  assert.deepEqual(role.slice(0, 4), ['slave', '127.0.0.1', leader.port, 'connected']);
});

test('CLUSTER SLOTS is empty before the first leader is elected', async (t) => {
  const client = await (await startCluster(t, moved)).nodes[0].connect(t);
  assert.deepEqual(await client.ask('cluster slots'), []);
  assert.match(String(await client.ask('cluster info')), /^cluster_state:fail\r\n/);
  assert.equal(await client.ask('sentinel get-master-addr-by-name x'), null);
  assert.match(String(await client.ask('sentinel ckquorum x')), /^-NOQUORUM/);
});

test('CLUSTER commands are disabled unless followers are set to redirect clients with MOVED', async (t) => {
  const client = await (await startElected(t)).nodes[0].connect(t);
  const disabled = '-ERR This instance has cluster support disabled';
  assert.equal(await client.ask('cluster slots'), disabled);
  assert.equal(await client.ask('readonly'), disabled);
  assert.equal(await client.ask('raft follower moved'), '+OK');
  assert.equal(await client.ask('readonly'), '+OK');
});

test('every node answers SENTINEL commands and names the Raft leader as the master', async (t) => {
  const { nodes } = await startElected(t);
  const [leader] = nodes;
  for (const node of nodes) {
    const client = await node.connect(t);
    const address = ['127.0.0.1', String(leader.port)];
    assert.deepEqual(await client.ask('sentinel get-master-addr-by-name any'), address);
    const others = (await client.ask('sentinel sentinels any')) as string[][];
    const ports = others.map((fields) => fields[fields.indexOf('port') + 1]);
    assert.deepEqual(
      ports.sort(),
      nodes
        .filter((other) => other !== node)
        .map(({ port }) => String(port))
        .sort(),
    );
    assert.equal(((await client.ask('sentinel replicas any')) as unknown[]).length, 2);
    assert.match(String(await client.ask('sentinel ckquorum any')), /^\+OK 3 usable Sentinels/);
    assert.equal(await client.ask('sentinel masters').then((all) => (all as unknown[]).length), 2);
  }
  const client = await leader.connect(t);
  assert.match(String(await client.ask('sentinel help')), /MASTERS,\+ {4}Describes the leader/);
  assert.match(String(await client.ask('sentinel x')), /^-ERR unknown subcommand 'x'/);
  assert.match(String(await client.ask('sentinel master')), /^-ERR wrong number of arguments/);
});

test('a leader that steps down disconnects only clients that asked for followers to act as read-only Redis replicas', async (t) => {
  const cluster = await startElected(t);
  const [leader] = cluster.nodes;
  const [client, other] = [await leader.connect(t), await leader.connect(t)];
  await client.ask('raft follower readonly');
  cluster.isolate(n1);
  client.send('set a b');
  await leader.until(() => leader.replica.raftState.log.lastIndex === 2);
  leader.clock.advance(1000);
  assert.match(String(await client.line()), /^-UNCERTAIN/);
  await client.ended();
  assert.equal(await other.ask('ping'), '+PONG');
});
