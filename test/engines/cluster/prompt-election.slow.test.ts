/** With `failover: 'fast'`, a restart that restores the majority needs no election timeout. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { ClusterOptions } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';

/** No timer expires within the 30 s of a wait, so only a prompt election can end one. */
const neverTimesOut = { electionTimeoutMs: [50_000, 60_000], failover: 'fast' } as const;

async function start(t: TestContext, options: ClusterOptions = {}) {
  const cluster = await endWithTest(
    t,
    LocalCluster.start({ port: 0, ...neverTimesOut, ...options }),
  );
  await cluster.waitForReady();
  return cluster;
}

const wasForced = (cluster: LocalCluster) =>
  JSON.stringify(cluster.view().events).includes('timerForced');

for (const options of [{ nodes: 1 }, { nodes: 3 }, { nodes: 5 }, { preVote: false }])
  test(`a restart of all nodes elects a leader at once, with ${JSON.stringify(options)}`, async (t) => {
    const cluster = await start(t, options);
    await cluster.kill('all');
    await cluster.restart('all');
    await cluster.waitForReady();
    assert.ok(wasForced(cluster));
  });

test('the restart of one of two dead nodes elects the survivor, whose log is longer', async (t) => {
  const cluster = await start(t);
  await cluster.kill('n3');
  await cluster.transfer('n2');
  await cluster.kill('n2');
  await cluster.restart('n3');
  await cluster.waitUntil(({ nodes }) => nodes[0]?.report?.role === 'leader', 30_000, 'n1');
  assert.equal(cluster.status().leader, 'n1');
});

test('a restart leaves a live leader alone', async (t) => {
  const cluster = await start(t);
  await cluster.kill('n2');
  await cluster.kill('n3');
  await cluster.restart('all');
  await cluster.waitForReady();
  assert.deepEqual([cluster.status().leader, wasForced(cluster)], ['n1', false]);
});

test('a restart expires no timer while time is stopped', async (t) => {
  const cluster = await start(t);
  await cluster.kill('all');
  await cluster.speed(0);
  await cluster.restart('all');
  await cluster.passTime(1);
  assert.ok(!wasForced(cluster));
});

test('a cluster that starts again from its data folder elects a leader at once', async (t) => {
  const dataDir = temporaryFolder(t);
  await (await start(t, { dataDir })).close();
  assert.ok(wasForced(await start(t, { dataDir })));
});
