/** Tests whom a node admits after it has restarted or joined, and before it has heard from a leader. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { type StartOptions, startCluster } from '../../../src/programs/library/index.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { ask as askHttp } from '../../node/server/http-node.ts';
import { TestClient } from '../../node/server/test-client.ts';

async function setUp(t: TestContext, options: StartOptions = {}) {
  const cluster = await endWithTest(t, startCluster({ ...steadyTiming, httpPort: 0, ...options }));
  if ((await cluster.leader()).id !== 'n1') await cluster.transfer('n1');
  const connect = (id: string) => TestClient.connect(t, cluster.node(id).port);
  const ask = async (id: string, line: string) => String(await (await connect(id)).ask(line));
  const restartAlone = async (id: string) => {
    await cluster.isolate(id);
    await cluster.kill(id);
    await cluster.restart(id);
  };
  return { cluster, admin: await connect('n1'), connect, ask, restartAlone };
}

test('a password that was set with ACL is required from the first moment after a restart', async (t) => {
  const { cluster, admin, ask, restartAlone } = await setUp(t);
  await admin.ask('acl setuser default >sesame');
  await cluster.waitForReady();
  await restartAlone('n3');
  assert.match(await ask('n3', 'raft log'), /^-NOAUTH/);
  const httpPort = Number(cluster.view().nodes[2]?.httpPort);
  assert.equal((await askHttp(httpPort, 'GET /get?key=a&relaxed=true')).status, 401);
  const login = ask('n3', 'auth sesame');
  await cluster.heal();
  await cluster.waitForReady();
  assert.match(await login, /^(\+OK|-LOADING)/);
  assert.equal(await ask('n3', 'auth sesame'), '+OK');
});

test('a restarted node without a leader refuses what was revoked, and serves what was always allowed', async (t) => {
  const { cluster, admin, ask, connect, restartAlone } = await setUp(t);
  await admin.ask('acl setuser ann on >old +@all');
  await admin.ask('acl setuser bob on >old +@all');
  await cluster.waitForReady();
  await cluster.snapshot('all');
  for (const change of ['setuser ann resetpass >new', 'deluser bob', 'setuser default -echo'])
    await admin.ask(`acl ${change}`);
  await cluster.waitForReady();
  await restartAlone('n3');
  assert.match(await ask('n3', 'auth ann old'), /^-WRONGPASS/);
  assert.match(await ask('n3', 'auth bob old'), /^-WRONGPASS/);
  assert.match(await ask('n3', 'auth ann new'), /^-LOADING/);
  const client = await connect('n3');
  assert.match(String(await client.ask('echo x')), /^-NOPERM/);
  assert.equal(await client.ask('ping'), '+PONG');
});

test('a restart does not make an uncommitted ACL rule take effect', async (t) => {
  const { cluster, admin, ask, connect, restartAlone } = await setUp(t, { password: 'sesame' });
  await admin.ask('auth sesame');
  await cluster.isolate('n1');
  admin.send('acl setuser default nopass');
  assert.match(String(await admin.value()), /^-(UNCERTAIN|CLUSTERDOWN)/);
  await cluster.waitForLeader({ not: 'n1' });
  await restartAlone('n1');
  const anonymous = await connect('n1');
  assert.match(String(await anonymous.ask('raft log')), /^-LOADING/);
  assert.equal(
    (await askHttp(Number(cluster.view().nodes[0]?.httpPort), 'GET /status')).status,
    503,
  );
  await cluster.heal();
  assert.equal(await anonymous.closed(), '');
  assert.match(await ask('n1', 'raft log'), /^-NOAUTH/);
});

for (const way of ['the log', 'a snapshot'])
  test(`a connection made while its node knew of no password is closed when ${way} brings one`, async (t) => {
    const { cluster, admin, connect } = await setUp(t);
    await cluster.kill('n3');
    await admin.ask('acl setuser default >sesame');
    if (way === 'a snapshot') {
      // A leader keeps the end of its log for a follower that is not far behind.
      for (let count = 0; count < 20; count += 1)
        await admin.ask(`set a ${'x'.repeat(1024 * 1024)}`);
      await cluster.snapshot('n1');
    }
    await cluster.isolate('n3');
    await cluster.restart('n3');
    const anonymous = await connect('n3');
    assert.equal(await anonymous.ask('ping'), '+PONG');
    await cluster.heal();
    assert.equal(await anonymous.closed(), '');
    const installs = cluster.view().events.filter(({ event }) => event === 'snapshotInstalled');
    assert.equal(installs.length > 0, way === 'a snapshot');
  });

test('a node that is added to a cluster with users admits nobody until it knows them', async (t) => {
  const { cluster, admin, ask } = await setUp(t);
  await admin.ask('acl setuser default >sesame');
  await cluster.waitForReady();
  await cluster.speed(0);
  const added = cluster.add({ learner: true });
  await until(() => cluster.view().nodes[3]?.state === 'running');
  assert.match(await ask('n4', 'raft log'), /^-LOADING/);
  await cluster.speed(1);
  await added;
  await cluster.waitForReady();
  assert.match(await ask('n4', 'raft log'), /^-NOAUTH/);
});

test('a snapshot that brings a password closes only the connections made while the node was cut off', async (t) => {
  const { cluster, admin, connect } = await setUp(t);
  await cluster.waitForReady();
  const early = await connect('n3');
  await early.check(['ping', '+PONG']);
  // Waiting for a key to expire makes the cluster's clock pass the time of the login.
  await admin.ask('set clock 1 px 200');
  await until(async () => (await early.ask('exists clock')) === 0);
  await cluster.isolate('n3');
  await admin.ask('acl setuser default >sesame');
  for (let count = 0; count < 20; count += 1) await admin.ask(`set a ${'x'.repeat(1024 * 1024)}`);
  await cluster.snapshot('n1');
  const late = await connect('n3');
  await late.check(['ping', '+PONG']);
  await cluster.heal();
  assert.equal(await late.closed(), '');
  await early.check(['ping', '+PONG']);
  await until(() => cluster.view().events.some(({ event }) => event === 'snapshotInstalled'));
});

test("the waiting command of a user's client runs after a restart of all nodes, even if another login has given up", async (t) => {
  const { cluster, admin, ask } = await setUp(t);
  await admin.ask('acl setuser shop on >pw ~shop:* +@all');
  const client = cluster.client({ username: 'shop', password: 'pw' });
  for (let round = 0; round < 100; round += 1)
    await client.eval('for i = 1, 500 do redis.call("incr", KEYS[1]) end', 1, 'shop:n');
  await cluster.kill('all');
  const waiting = client.incr('shop:n');
  await cluster.partition(['n1'], ['n2'], ['n3']);
  await cluster.restart('all');
  for (const reply of await Promise.all(['n1', 'n2', 'n3'].map((id) => ask(id, 'auth shop pw'))))
    assert.match(reply, /^-LOADING/);
  await cluster.heal();
  assert.equal(await waiting, 50_001);
});
