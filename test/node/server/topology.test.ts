/** Tests how clients of Redis Cluster and Redis Sentinel find the leader. */

import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import { test } from 'node:test';
import { n1, n2, n3 } from '../../core/raft/node.ts';
import { assertFields, fieldsOf, type Value } from './test-client.ts';
import { startCluster, startElected } from './test-cluster.ts';
import { settings, TestNode } from './test-node.ts';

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
  for (const [size, reply] of [
    [100_000, 2],
    [100_001, /at most 100000$/],
  ] as const) {
    const { mock } = t.mock.getter(leader.replica.machine.store, 'size', () => size);
    await client.check([`cluster countkeysinslot ${slot}`, reply]);
    mock.restore();
  }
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
  await client.check(
    ['cluster shards', /^slots,,nodes,/],
    ['sentinel masters', []],
    ['sentinel replicas x', /master-link-status,err,slave-priority/],
    ['role', ['slave', '', 0, 'connect', 0]],
    ['info replication', /role:slave\r\nmaster_link_status:down/],
    ['cluster failover', /^-ERR Master is down/],
  );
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

/** A frozen cluster that has committed index 3. The learner n3 has only index 1, and has been silent for 1.9 s. */
async function startWithLaggard(t: TestContext) {
  const cluster = await startElected(t, moved);
  const [leader, follower] = cluster.nodes;
  const [atLeader, atFollower] = [await leader.connect(t), await follower.connect(t)];
  await atLeader.check(['wait 2 0', 2]);
  cluster.isolate(n3);
  await atLeader.check(['incr n', 1], ['incr n', 2]);
  await atFollower.check(['dbsize', 1]);
  const ids = [];
  for (const node of cluster.nodes) {
    node.driver.stop();
    t.mock.method(node.service.health, 'silentMs', (id: string) => (id === n3 ? 1900 : 0));
    Object.defineProperty(node.replica.raftState, 'configuration', {
      value: { voters: [n1, n2], learners: [n3] },
    });
    ids.push(await (await node.connect(t)).ask('sentinel myid'));
  }
  return { atLeader, atFollower, ids, ports: cluster.nodes.map(({ port }) => port) };
}

test('INFO and CLUSTER report how far each member has replicated the log', async (t) => {
  const { atLeader, atFollower, ids, ports } = await startWithLaggard(t);
  const ip = '127.0.0.1';
  const common = { master_replid: ids[0], master_repl_offset: 3 };
  assert.deepEqual(await atLeader.info('info replication'), {
    ...common,
    role: 'master',
    connected_slaves: 2,
    slave0: `ip=${ip},port=${ports[1]},state=online,offset=3,lag=0`,
    slave1: `ip=${ip},port=${ports[2]},state=online,offset=1,lag=1`,
  });
  assert.deepEqual(await atFollower.info('info replication'), {
    ...common,
    role: 'slave',
    master_host: ip,
    master_port: ports[0],
    master_link_status: 'up',
    master_sync_in_progress: 0,
    slave_repl_offset: 3,
    slave_read_only: 1,
    connected_slaves: 0,
  });
  assert.deepEqual(await atLeader.info('cluster info'), {
    cluster_state: 'ok',
    cluster_slots_assigned: 16384,
    cluster_slots_ok: 16384,
    cluster_slots_pfail: 0,
    cluster_slots_fail: 0,
    cluster_known_nodes: 3,
    cluster_size: 1,
    cluster_current_epoch: 1,
    cluster_my_epoch: 1,
  });
  const { slots, nodes } = fieldsOf(((await atLeader.ask('cluster shards')) as Value[])[0]);
  assert.deepEqual(slots, [0, 16383]);
  assert.deepEqual(
    (nodes as Value[]).map(fieldsOf),
    [3, 3, 1].map((offset, at) => ({
      id: ids[at],
      port: ports[at],
      ip,
      endpoint: ip,
      role: at === 0 ? 'master' : 'replica',
      'replication-offset': offset,
      health: 'online',
    })),
  );
  await atFollower.check(
    [`cluster replicas ${ids[1]}`, '-ERR The specified node is not a master'],
    ['cluster countkeysinslot 16383', 0],
    ['cluster countkeysinslot -1', '-ERR Invalid slot'],
    ['hello', /,mode,cluster,role,replica,/],
    ['replicaof no one', /^-ERR a node follows/],
    ['config get cluster-enabled', ['cluster-enabled', 'yes']],
  );
});

test('SENTINEL describes the master and its replicas, and gives a learner the priority 0', async (t) => {
  const { atLeader, ids, ports } = await startWithLaggard(t);
  assert.deepEqual(fieldsOf(await atLeader.ask('sentinel master shop')), {
    name: 'shop',
    ip: '127.0.0.1',
    port: `${ports[0]}`,
    runid: ids[0],
    flags: 'master',
    'last-ok-ping-reply': '0',
    'down-after-milliseconds': `${settings.electionTimeoutMsMax + 1500}`,
    'role-reported': 'master',
    'config-epoch': '1',
    'num-slaves': '2',
    'num-other-sentinels': '2',
    quorum: '2',
  });
  const [voter, learner] = (await atLeader.ask('sentinel slaves shop')) as Value[];
  assertFields(fieldsOf(voter), {
    port: `${ports[1]}`,
    'master-port': `${ports[0]}`,
    'master-link-status': 'ok',
    'slave-priority': '100',
    'slave-repl-offset': '3',
  });
  assertFields(fieldsOf(learner), {
    runid: ids[2],
    'last-ok-ping-reply': '1900',
    'slave-priority': '0',
    'slave-repl-offset': '1',
  });
  await atLeader.check(['sentinel ckquorum shop', /^\+OK 2 usable/]);
});

test('a follower that has lost the leader and the majority names no master to Sentinel clients', async (t) => {
  const cluster = await startElected(t, moved);
  const [, follower] = cluster.nodes;
  const client = await follower.connect(t);
  cluster.isolate(n2);
  follower.clock.advance(settings.electionTimeoutMsMax);
  await follower.until(() => follower.replica.raftState.leaderId === null);
  assertFields(await client.info('cluster info'), {
    cluster_slots_ok: 0,
    cluster_slots_pfail: 0,
    cluster_slots_fail: 16384,
  });
  await client.check(
    ['sentinel ckquorum x', '-NOQUORUM there is no leader'],
    ['sentinel master x', /failover_in_progress/],
    ['sentinel replicas x', /(master-link-status,err.*){2}/],
    ['info replication', /master_link_status:down/],
  );
  follower.service.health.lost(n3);
  assertFields(await client.info('cluster info'), {
    cluster_slots_pfail: 16384,
    cluster_slots_fail: 0,
  });
  await client.check(
    ['sentinel get-master-addr-by-name x', null],
    ['sentinel masters', []],
    ['sentinel master x', /^-ERR No such master/],
    ['cluster failover force', /^-NOQUORUM/],
  );
});

test('a follower reports its link as down as soon as it loses the connection to the leader', async (t) => {
  const [, follower] = (await startElected(t, moved)).nodes;
  const client = await follower.connect(t);
  follower.service.health.lost(n1);
  await client.check(
    ['role', /,connect,/],
    ['info replication', /master_link_status:down/],
    ['cluster info', /^cluster_state:fail/],
    ['sentinel replicas x', /(master-link-status,err.*){2}/],
    ['cluster failover', /^-ERR Master is down/],
  );
});

test('a leader that has stepped down or restarted does not name itself as the master', async (t) => {
  const cluster = await startElected(t, moved);
  const [leader] = cluster.nodes;
  const check = async (node: TestNode) =>
    (await node.connect(t)).check(
      ['sentinel get-master-addr-by-name x', null],
      ['role', /^slave,,0,connect,/],
      ['info raft', /raft_leader_id:\r\nraft_leader_address:\r\n/],
    );
  cluster.isolate(n1);
  leader.clock.advance(1000);
  await leader.until(() => leader.replica.raftState.leaderId === null);
  await check(leader);
  await leader.stop();
  await check(await TestNode.start(t, { restarts: leader }));
});

test('a restarted follower gives the slots to the node that it voted for, but does not send Sentinel clients there', async (t) => {
  const [, leader, follower] = (await startCluster(t)).nodes;
  await leader.lead();
  await follower.until(() => follower.replica.raftState.durable.lastIndex === 1);
  await follower.stop();
  const node = await TestNode.start(t, {
    restarts: follower,
    settings: { ...moved.settings, id: n3 },
  });
  for (const [id, address] of leader.service.addresses) node.service.addresses.set(id, address);
  await (await node.connect(t)).check(
    ['cluster slots', new RegExp(`^0,16383,127.0.0.1,${leader.port},`)],
    ['sentinel get-master-addr-by-name x', null],
  );
});

test('a failover never chooses a learner', async (t) => {
  const [leader, , learner] = (await startElected(t, moved)).nodes;
  for (const { driver, replica } of [leader, learner]) {
    driver.stop();
    Object.defineProperty(replica.raftState, 'configuration', {
      value: { voters: [n1], learners: [n2, n3] },
    });
  }
  await (await learner.connect(t)).check(['cluster failover force', /^-ERR A learner cannot lead/]);
  await (await leader.connect(t)).check(
    ['sentinel failover mymaster', /^-NOGOODSLAVE/],
    ['raft follower error', '+OK'],
    [`failover to 127.0.0.1 ${learner.port}`, /requires connected replicas/],
  );
});
