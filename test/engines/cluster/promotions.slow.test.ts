/**
 * Tests that an interrupted `add` or `remove` is completed or undone, and that a node added as a
 * learner stays one.
 */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { type ClusterView, leaderOf } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { until } from '../../helpers/leto.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { waitTimeoutMs } from './fault-cluster.ts';

function createRunner(t: TestContext) {
  const dataDir = temporaryFolder(t, 'promotions');
  const file = join(dataDir, 'cluster.json');
  const start = async () =>
    endWithTest(t, LocalCluster.start({ ...steadyTiming, ...(await clusterPorts()), dataDir }));
  return { start, file, record: () => JSON.parse(readFileSync(file, 'utf8')) };
}

/**
 * Waits until the leader lists `id` in `role` and has committed that change. Without the commit, a kill could lose the
 * entry.
 */
function untilListed(cluster: LocalCluster, role: 'voters' | 'learners', id: string) {
  const isListed = (view: ClusterView) => {
    const report = leaderOf(view)?.report;
    return !!report?.[role].some((one) => one === id) && report.commitIndex === report.lastLogIndex;
  };
  return cluster.waitUntil(isListed, waitTimeoutMs, `${id} in ${role}`);
}

/** Starts adding a node and isolates it, so that it stays a learner. `failed` resolves when the `add` gives up. */
async function beginAdd(cluster: LocalCluster, id: string) {
  const failed = assert.rejects(cluster.add());
  await cluster.waitUntil(({ nodes }) => nodes.some((node) => node.id === id), waitTimeoutMs, id);
  await cluster.isolate(id);
  await untilListed(cluster, 'learners', id);
  return { failed };
}

test('an add() whose promotion is refused says that its node will be promoted, and it is', async (t) => {
  const cluster = await createRunner(t).start();
  await cluster.waitForReady();
  const { nodes } = cluster.view();
  const [dead = '', slow = ''] = nodes.flatMap(({ id, report }) =>
    report?.role === 'leader' ? [] : id,
  );
  await cluster.kill(dead);
  await cluster.disk(slow, { type: 'slow', delayMs: 7000 });
  await assert.rejects(cluster.add(), {
    code: 'LETO_NODE_STATE',
    message: /^n4 was added, but only as a learner: .*; it will be promoted once they recover/,
  });
  await cluster.disk(slow, { type: 'ok' });
  await untilListed(cluster, 'voters', 'n4');
});

for (const force of [false, true]) {
  test(`an add() that was interrupted by a ${force ? 'forced' : 'normal'} cluster shutdown is completed when the cluster starts again`, async (t) => {
    const { start, record } = createRunner(t);
    const first = await start();
    await first.waitForReady();
    await first.add({ learner: true });
    const { failed } = await beginAdd(first, 'n5');
    await first.close({ force });
    await failed;
    const second = await start();
    await untilListed(second, 'voters', 'n5');
    await until(() => !('promoting' in record()));
    assert.deepEqual(leaderOf(second.view())?.report?.learners, ['n4']);
  });
}

test('an add() interrupted by killing all nodes completes once the new node can catch up', async (t) => {
  const cluster = await createRunner(t).start();
  await cluster.waitForReady();
  const { failed } = await beginAdd(cluster, 'n4');
  await cluster.kill('all');
  await failed;
  await cluster.heal();
  await cluster.restart('all');
  await untilListed(cluster, 'voters', 'n4');
});

test("remove() cancels a learner's promotion to voter that an interrupted add() left pending", async (t) => {
  const { start, record } = createRunner(t);
  const first = await start();
  await first.waitForReady();
  const { failed } = await beginAdd(first, 'n4');
  await first.close();
  await failed;
  const second = await start();
  await second.isolate('n4');
  await second.remove('n4');
  await second.add({ learner: true });
  assert.ok(!('promoting' in record()));
});

test('a restarted cluster forgets a new node if add() was interrupted before the request reached the leader', async (t) => {
  const { start, file, record } = createRunner(t);
  const first = await start();
  await first.waitForReady();
  await first.close();
  const begun = { nodes: ['n1', 'n2', 'n3', 'n4'], joining: ['n4'], promoting: ['n4'] };
  writeFileSync(file, JSON.stringify({ ...record(), ...begun }));
  const second = await start();
  await second.waitUntil(({ nodes }) => nodes.length === 3, waitTimeoutMs, 'three nodes');
  assert.ok(!('promoting' in record()));
  assert.deepEqual((await second.add()).nodes, ['n4']);
  assert.ok(!('promoting' in record()));
});

test('a remove() that was still uncommitted at cluster shutdown is completed when the cluster starts again', async (t) => {
  const { start, record } = createRunner(t);
  const first = await start();
  await first.waitForReady();
  await first.transfer('n1');
  await first.kill('n3');
  const failed = assert.rejects(first.remove('n2', { force: true }));
  // Once two of the three logs hold the removal entry, any future leader must have it.
  const isStored = ({ nodes }: ClusterView) =>
    nodes.slice(0, 2).every(({ report }) => report?.voters.length === 2);
  await first.waitUntil(isStored, waitTimeoutMs, 'the removal in two logs');
  await first.close();
  await failed;
  const second = await start();
  await second.waitUntil(({ nodes }) => nodes.length === 2, waitTimeoutMs, 'two nodes');
  assert.deepEqual(record().former, ['n2']);
});
