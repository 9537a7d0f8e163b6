/** The cluster object that `startCluster` returns. Most tests in this file share one cluster. */

import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { Redis } from 'ioredis';
import { isOwnedByTest, knownClusterNames } from '../../../src/engines/cluster/socket/home.ts';
import { type Cluster, connectCluster, startCluster } from '../../../src/programs/library/index.ts';
import { setVariable } from '../../engines/cluster/fakes.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { endWithTest, fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { selfSigned } from '../../node/transport/self-signed.ts';

const scope = fileScope();
let cluster: Cluster;
before(async () => {
  cluster = await endWithTest(scope, startCluster(steadyTiming));
});

test('startCluster() with no options resolves with a cluster that is ready for writes', async () => {
  await using cluster = await startCluster();
  assert.equal(await cluster.client().set('a', 'b'), 'OK');
  assert.equal(cluster.urls.length, 3);
  assert.ok(cluster.urls.includes(cluster.url));
  assert.ok(cluster.status().ready);
});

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
  assert.ok(nodes.every(({ snapshotIndex }) => (snapshotIndex ?? 0) > 0));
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

test('cluster.client() keeps writing after the leader is killed and after a leadership transfer', async () => {
  const client = cluster.client();
  assert.equal(await client.incr('count'), 1);
  const old = await cluster.leader();
  await old.kill();
  assert.equal(await client.incr('count'), 2);
  await old.restart();

  await cluster.waitForReady();
  await cluster.transfer(old.id);
  assert.equal(await client.incr('count'), 3);
});

test("kill('leader') returns the killed node's id, another node takes over, and restart() brings the killed node back on the same port", async () => {
  await cluster.leader();
  const { nodes: killed } = await cluster.kill('leader');
  const old = cluster.node(killed[0] ?? '');
  const { url } = old;
  const next = await cluster.waitForLeader({ not: old });
  assert.notEqual(next.id, old.id);
  assert.equal(cluster.url, next.url);
  await cluster.waitForQuorum();
  assert.equal(old.status().state, 'dead');
  await old.restart();
  await cluster.waitForReady();
  assert.equal(old.url, url);
});

test('node.log() returns log entries, and why(index) reports what happened to the entry at that index', async () => {
  const leader = await cluster.leader();
  const [first] = await leader.log({ from: 1, to: 1 });
  assert.equal(first?.index, 1);
  assert.equal((await leader.why(1)).index, 1);
  assert.equal((await cluster.why(1)).index, 1);
  assert.throws(() => cluster.node('n7'), { code: 'LETO_NO_SUCH_NODE' });
});

test('cluster.during(fault, callback) undoes the fault whether the callback returns or throws', async () => {
  const broken = new Error('broken');
  await cluster.leader();
  const during = cluster.during(cluster.isolate('leader'), async ({ nodes: [isolated = ''] }) => {
    assert.equal(cluster.status().links.length, 4);
    await cluster.waitForLeader({ not: isolated });
    throw broken;
  });
  await assert.rejects(during, broken);
  assert.deepEqual(cluster.status().links, []);
  const result = await cluster.during(cluster.node('n2').kill(), () => cluster.node('n2').status());
  assert.equal(result.state, 'dead');
  assert.equal(cluster.node('n2').status().state, 'running');
});

test('nested during() calls each undo only their own fault', async () => {
  await cluster.during(cluster.cut('n1', 'n2'), async () => {
    const inner = await cluster.cut('n2', 'n3');
    await cluster.during(inner, () => cluster.heal('n1', 'n2'));
    assert.deepEqual(cluster.status().links, []);
    await cluster.cut('n1', 'n3');
  });
  assert.deepEqual(
    cluster.status().links.map(({ from, to }) => `${from} ${to}`),
    ['n1 n3', 'n3 n1'],
  );
  await cluster.heal();
  await assert.rejects(
    cluster.during(cluster.speed(1), () => {}),
    { code: 'LETO_BAD_OPTION' },
  );
});

test('during() undoes only its own fault when two faults were injected concurrently', async () => {
  const [cut] = await Promise.all([cluster.cut('n1', 'n2'), cluster.cut('n2', 'n3')]);
  await cluster.during(cut, () => {});
  const left = cluster.status().links.map(({ from, to }) => `${from} ${to}`);
  await cluster.heal();
  assert.deepEqual(left, ['n2 n3', 'n3 n2']);
});

test('waitFor rejects with the error that its predicate throws, and the cluster keeps working', async () => {
  const broken = new Error('broken');
  const thrower = (isDue: () => boolean) => () => {
    if (isDue()) throw broken;
    return false;
  };
  const isDead = () => cluster.node('n1').status().state === 'dead';
  const waits = [thrower(() => true), thrower(isDead)].map((predicate) =>
    assert.rejects(cluster.waitFor(predicate), broken),
  );
  await cluster.kill('n1');
  await cluster.restart('n1');
  await Promise.all(waits);
  await cluster.waitForReady();
});

test("waitFor's timeout error includes the caller's description of the awaited condition", async () => {
  const wait = cluster.waitFor(() => false, { timeoutMs: 20, what: 'a miracle' });
  await assert.rejects(wait, {
    code: 'LETO_TIMED_OUT',
    message: 'timed out after 0.02 s waiting for a miracle',
  });
});

test('events() buffers the events that occur between the call and the start of iteration', async () => {
  const events = cluster.events();
  await cluster.pause('n3');
  await cluster.resume('n3');
  const seen: string[] = [];
  for await (const { event, node } of events) {
    if (node === 'n3' && ['paused', 'resumed'].includes(event)) seen.push(event);
    if (event === 'resumed') break;
  }
  assert.deepEqual(seen, ['paused', 'resumed']);
});

test('an event stream and a client keep working when a node is stopped and restarted', async () => {
  const [events, client] = [cluster.events(), cluster.client()];
  await client.set('a', 'b');
  await cluster.stop('n3');
  assert.equal(await client.get('a'), 'b');
  await cluster.restart('n3');
  const seen = new Set<string>();
  for await (const { event } of events) if (seen.add(event).has('restarted')) break;
  assert.ok(seen.has('stopped') && seen.has('restarted'));
});

test('transfer() to a dead node rejects with a hint to restart it', async () => {
  await cluster.kill('n3');
  const message = 'n3 is dead; restart it';
  await assert.rejects(cluster.transfer('n3'), { code: 'LETO_NODE_STATE', message });
  await cluster.restart('n3');
  await cluster.waitForReady();
});

test("an application's client on primaryUrl repeats a command whose reply is lost, in its database", async (t) => {
  const cluster = await endWithTest(t, startCluster({ nodes: 1 }));
  const app = endWithTest(t, new Redis(cluster.primaryUrl)).on('error', () => {});
  await app.select(2);
  const lost = cluster.loseNextReply({ command: 'INCRBY', key: 'é' });
  assert.deepEqual([await app.incrby('a', 5), await app.incrby('é', 5)], [5, 10]);
  assert.deepEqual(await lost, ['incrby', 'é', '5']);
  const inTransaction = cluster.loseNextReply({ command: 'incr' });
  assert.deepEqual(await app.multi().incr('a').exec(), [[null, 7]]);
  await inTransaction;
});

test('a client() that does not resend fails when its reply is lost, and client() refuses an address', async (t) => {
  const cluster = await endWithTest(t, startCluster({ nodes: 1 }));
  const client = cluster.client();
  const lost = cluster.loseNextReply({ command: 'incr' });
  const cautious = client.duplicate({ autoResendUnfulfilledCommands: false });
  await assert.rejects(cautious.incr('a'), /Connection is closed/);
  assert.deepEqual([await lost, await client.get('a')], [['incr', 'a'], '1']);
  assert.throws(
    () => cluster.client({ port: cluster.node('n1').port }),
    /leave out the option port/,
  );
});

test('reset() and close() fail if a reply has not been lost, and so does its promise', async (t) => {
  const cluster = await endWithTest(t, startCluster({ nodes: 1 }));
  const missed = (message: RegExp) => ({ code: 'LETO_FAULT_MISSED', message });
  const unused = cluster.loseNextReply({ command: ['del', 'unlink'], key: 'a' });
  for (const end of [cluster.reset(), unused])
    await assert.rejects(
      end,
      missed(/at .*library\.test.* no del or unlink on the key "a" .* was reset$/),
    );
  cluster.loseNextReply({});
  await assert.rejects(
    cluster.close(),
    missed(/no command took effect before the cluster was closed$/),
  );
});

test('client() and reset() use the TLS settings of the cluster, whatever host its certificate names', async (t) => {
  const secure = await endWithTest(t, startCluster({ nodes: 1, tls: selfSigned() }));
  const client = secure.client({ maxRetriesPerRequest: 0 });
  await client.set('a', 'b');
  await secure.reset();
  assert.equal(await client.get('a'), null);
});

test('an AbortSignal passed to startCluster closes the cluster on abort, and an already aborted signal makes startCluster reject', async (t) => {
  const controller = new AbortController();
  const other = await endWithTest(t, startCluster({ nodes: 1, signal: controller.signal }));
  const events = other.events();
  controller.abort(new Error('enough'));
  for await (const event of events) assert.ok(event);
  await assert.rejects(other.kill('n1'), { code: 'LETO_CLUSTER_GONE' });
  const late = endWithTest(t, startCluster({ nodes: 1, signal: controller.signal }));
  await assert.rejects(late, /enough/);
});
