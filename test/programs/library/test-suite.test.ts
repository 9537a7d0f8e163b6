import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type NodeId, type NodeView, planCluster } from '../../../src/core/control/index.js';
import { Board } from '../../../src/engines/cluster/index.js';
import { PrimaryPort } from '../../../src/engines/cluster/primary/primary-port.js';
import { isOwnedByTest, knownClusterNames } from '../../../src/engines/cluster/socket/home.js';
import type { Threads } from '../../../src/engines/cluster/threads/threads.js';
import { ClientConnection } from '../../../src/node/client/index.js';
import { connectCluster, startCluster } from '../../../src/programs/library/index.js';
import { clusterView, nodeView } from '../../core/control/fixtures.js';
import {
  eventually,
  fakeRedis,
  n1,
  n2,
  replyOf,
  reporting,
  setVariable,
  stub,
} from '../../engines/cluster/fakes.js';
import { clusterPorts, reservePorts } from '../../helpers/ports.js';
import { endWithTest, temporaryFolder } from '../../helpers/resources.js';
import { steadyTiming } from '../../helpers/timing.js';

test('a connected cluster shows and controls the same nodes, and reset() undoes all that a test did to them', async (t) => {
  setVariable(t, 'LETO_CLUSTER_HOME', temporaryFolder(t, 'h'));
  await assert.rejects(connectCluster({ name: 'a' }), /or startCluster\(\{ name: 'a' \}\)$/);
  const owner = await endWithTest(
    t,
    startCluster({ ...steadyTiming, ...(await clusterPorts()), name: 'a', password: 'p@ss' }),
  );
  const cluster = await endWithTest(t, connectCluster({ name: 'a' }));
  assert.deepEqual(
    [cluster.urls, cluster.dataDir, cluster.isTemporary],
    [owner.urls, owner.dataDir, true],
  );
  assert.equal(await isOwnedByTest('a'), true);
  const lines: string[] = [];
  const stops = [cluster.onLines('n3', (more) => lines.push(...more)), cluster.watch(() => {})];
  await cluster.during(cluster.node('n3').pause(), async () => {
    assert.equal(cluster.node('n3').status().state, 'paused');
    await assert.rejects(cluster.node('n3').log(), /n3 is paused; resume it/);
  });
  await cluster.waitFor(({ rates }) => rates.length > 0);
  assert.match(lines.join(), /n3 resumed/);
  for (const stop of stops) stop();
  await owner.waitFor(({ rates }) => rates.length === 0);

  const client = cluster.client({ db: 2 });
  await client.set('a', '1');
  await client.acl('SETUSER', 'default', '-flushall');
  await cluster.disk('n2', { type: 'slow', delayMs: 1 });
  await cluster.align();
  await cluster.pause('n3');
  await cluster.cut('n2', 'n3');
  await cluster.speed(0);
  await cluster.reset();
  const { ready, speed, links, faults, nodes } = owner.status();
  assert.deepEqual(
    [ready, speed, links, faults],
    [true, 1, [], { disks: [], alignArmed: false, recording: null }],
  );
  assert.ok(nodes.every(({ snapshotIndex }) => snapshotIndex > 0));
  assert.equal(await client.dbsize(), 0);

  await client.call('leave', 'n3');
  await owner.waitFor((view) => view.nodes.length === 2);
  assert.deepEqual(
    [owner.node('N3').status().state, await owner.stop('n3')],
    ['dead', { nodes: ['n3'] }],
  );
  assert.deepEqual(await cluster.add({ learner: true }), { nodes: ['n3'] });
  const events = cluster.events();
  await cluster.close();
  for await (const event of events) assert.ok(event);
  await assert.rejects(cluster.kill('n1'), { code: 'LETO_CLUSTER_GONE' });
  await owner.promote('n3');
  assert.equal(owner.node('n3').status().voter, true);
  await owner.close();
  assert.deepEqual(await knownClusterNames(), []);
});

for (const [way, options] of Object.entries({
  directly: {},
  'through the primary port': { primaryPort: 0 },
})) {
  test(`a client that connects ${way} repeats a command whose reply is lost, in its database`, async (t) => {
    const warn = t.mock.method(process, 'emitWarning', () => {});
    const cluster = await endWithTest(t, startCluster({ nodes: 1, ...options }));
    const client = cluster.client();
    await client.select(2);
    const lost = cluster.loseNextReply({ command: 'INCRBY', key: 'é' });
    assert.deepEqual([await client.incrby('a', 5), await client.incrby('é', 5)], [5, 10]);
    assert.deepEqual(await lost, ['incrby', 'é', '5']);
    void cluster.loseNextReply({ command: 'incr' });
    assert.deepEqual(await client.multi().incr('a').exec(), [[null, 7]]);

    void cluster.loseNextReply({ command: 'incr' });
    const cautious = client.duplicate({ autoResendUnfulfilledCommands: false, db: 2 });
    await assert.rejects(cautious.incr('a'), /Connection is closed/);
    assert.deepEqual([await client.get('a'), warn.mock.callCount()], ['8', 0]);
    assert.equal(client.options.port, cluster.status().primaryPort ?? cluster.node('n1').port);
    assert.throws(
      () => cluster.client({ port: cluster.node('n1').port }),
      /leave out the option port/,
    );

    const unused = cluster.loseNextReply({ command: ['del', 'unlink'], key: 'a' });
    await cluster.reset();
    await assert.rejects(unused, {
      code: 'LETO_NODE_STATE',
      message: /no del or unlink on the key "a" .* was reset$/,
    });
    const last = cluster.loseNextReply({});
    await cluster.close();
    await assert.rejects(last, { code: 'LETO_CLUSTER_GONE' });
    assert.match(
      String(warn.mock.calls[0]?.arguments[0]),
      /at .*test-suite\.test.* lost no reply before/,
    );
  });
}

test('the primary port moves its clients to each new leader, and refuses them only while all nodes are dead', async (t) => {
  const [first, second] = [await fakeRedis(t, () => 1), await fakeRedis(t, () => 2)];
  const nodes = [
    { ...reporting('n1', {}), respPort: first.port },
    nodeView('n2', { respPort: second.port }),
  ];
  const board = new Board({ ...clusterView(), nodes });
  const relay = new URL('../../../app/relay/relay.cjs', import.meta.url);
  const primary = endWithTest(t, new PrimaryPort(stub<Threads>({ relay })));
  const port = await reservePorts(1);
  await primary.open(board, planCluster({ primaryPort: port }));
  const dial = () => endWithTest(t, ClientConnection.open({ host: '127.0.0.1', port }, 60_000));
  const change = (id: NodeId, fields: Partial<NodeView>) => {
    board.change(id, fields);
    return primary.settle(board);
  };
  const old = await dial();
  assert.deepEqual(await old.ask(['who']), replyOf(1));
  await change(n2, { report: reporting('n1', { term: 3 }).report });
  await eventually(() => !old.isOpen);
  assert.deepEqual(await (await dial()).ask(['who']), replyOf(2));
  for (const id of [n1, n2]) await change(id, { state: 'dead' });
  await assert.rejects(dial(), { code: 'ECONNREFUSED' });
  await change(n2, { state: 'paused' });
  const waiting = (await dial()).ask(['who']);
  await change(n2, { state: 'running' });
  assert.deepEqual(await waiting, replyOf(2));
});
