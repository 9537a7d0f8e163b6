/** Tests that a script which a node runs as a read gets into the cache that all nodes share. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sha1 } from '../../../src/core/lua/index.ts';
import { sharingWaitMsMax } from '../../../src/node/server/forward/script-sharing.ts';
import { stopTime, watchTimers } from '../runtime/stopped-time.ts';
import { FakeLeader } from './fake-leader.ts';
import { startCluster, startElected } from './test-cluster.ts';

const script = 'return(1)';
const sha = sha1(script);

for (const [role, at] of [
  ['the leader', 0],
  ['a follower', 1],
] as const)
  test(`EVAL_RO on ${role} caches its script with one log entry, even for a user who may not load scripts`, async (t) => {
    stopTime(t);
    watchTimers(t, sharingWaitMsMax);
    const { nodes } = await startElected(t);
    const [admin, client] = [await nodes[0].connect(t), await nodes[at].connect(t)];
    await admin.check(['acl setuser ann on nopass +eval_ro +evalsha_ro', '+OK']);
    await client.check(['get a', null], ['auth ann a', '+OK']);
    const { log } = nodes[0].replica.raftState;
    const before = log.lastIndex;
    client.send(`eval_ro ${script} 0`, `evalsha_ro ${sha} 0`, `eval_ro ${script} 0`, 'eval_ro ( 0');
    assert.deepEqual((await client.values(4)).slice(0, 3), [1, 1, 1]);
    await client.check([`eval_ro ${script} 0`, 1]);
    assert.equal(log.lastIndex, before + 1);
    await admin.check([`evalsha ${sha} 0`, 1], ['script flush', '+OK']);
    await client.check([`evalsha_ro ${sha} 0`, /^-NOSCRIPT/], [`eval_ro ${script} 0`, 1]);
    await admin.check([`script exists ${sha}`, [1]]);
  });

test('a read-only replica caches the script of an EVAL, and of an EVAL_RO in a transaction', async (t) => {
  stopTime(t);
  const [, follower] = (await startElected(t, { settings: { follower: 'readonly' } })).nodes;
  const client = await follower.connect(t);
  client.send(`eval ${script} 0`, `script exists ${sha}`);
  assert.deepEqual(await client.values(2), [1, [1]]);
  await client.check(['multi', '+OK'], ['eval_ro return(2) 0', '+QUEUED'], ['exec', [2]]);
  await client.check([`script exists ${sha1('return(2)')}`, [1]]);
});

test('without a leader, a local read runs and finds its script, which the next leader then gets', async (t) => {
  stopTime(t);
  const [leader, follower] = (await startCluster(t, { settings: { reads: 'local' } })).nodes;
  const client = await follower.connect(t);
  await client.check([`eval_ro ${script} 0`, 1], [`evalsha_ro ${sha} 0`, 1]);
  await leader.lead();
  await leader.until(() => leader.replica.machine.keyspace.scripts.has(sha));
});

test('a local read is answered although the leader cannot commit its script', async (t) => {
  stopTime(t);
  const timers = watchTimers(t, sharingWaitMsMax);
  const cluster = await startElected(t, { settings: { reads: 'local' } });
  const [leader] = cluster.nodes;
  const client = await leader.connect(t);
  await client.check(['set a 1', '+OK']);
  cluster.isolate(leader.id);
  const { log } = leader.replica.raftState;
  const before = log.lastIndex;
  client.send(`eval_ro ${script} 0`);
  await leader.until(() => log.lastIndex > before);
  timers.fire(sharingWaitMsMax);
  assert.equal(await client.value(), 1);
  await client.check([`eval_ro ${script} 0`, 1], [`evalsha_ro ${sha} 0`, 1]);
});

test('a node that stops gives up the script that it was sending to the leader', async (t) => {
  stopTime(t);
  const [leader, follower] = (await startElected(t, { settings: { reads: 'local' } })).nodes;
  const silentLeader = await FakeLeader.start(t);
  follower.service.addresses.set(leader.id, silentLeader.address);
  (await follower.connect(t)).send(`eval_ro ${script} 0`);
  await silentLeader.received(1);
  await follower.stop();
  await silentLeader.connections(0);
  assert.deepEqual(silentLeader.commands, [`script load ${script}`]);
});
