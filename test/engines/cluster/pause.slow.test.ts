import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { leaderAfter } from '../../helpers/lasting-leader.ts';
import { until } from '../../helpers/leto.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { othersThan, waitTimeoutMs } from './fault-cluster.ts';

function stateOf(cluster: LocalCluster, id: string): string | undefined {
  return cluster.status().nodes.find((node) => node.id === id)?.state;
}

/** Returns the pause, resume, stop and kill events of a node. */
function eventsOf(cluster: LocalCluster, id: string): string[] {
  const { events } = cluster.view();
  const names = events.filter(({ node }) => node === id).map(({ event }) => event);
  return names.filter((name) => ['paused', 'resumed', 'stopped', 'killed'].includes(name));
}

test('concurrent pause, resume and pause calls all resolve, and leave the node paused', async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, port: 0 });
  await Promise.all([cluster.pause('n1'), cluster.resume('n1'), cluster.pause('n1')]);
  assert.equal(stateOf(cluster, 'n1'), 'paused');
  await cluster.resume('n1');
  assert.deepEqual(eventsOf(cluster, 'n1'), ['paused', 'resumed', 'paused', 'resumed']);
});

test('adding a node succeeds under the next leader if the old leader is paused before the change commits', async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  const old = await leaderAfter(cluster, null);
  for (const other of othersThan(cluster, old)) await cluster.cut(old, other, { oneWay: true });
  const added = cluster.add({ learner: true });
  const isProposed = ({ nodes }: ClusterView) =>
    nodes.some(({ id, report }) => id === old && report?.learners.length === 1);
  await cluster.waitUntil(isProposed, waitTimeoutMs, 'the change to be proposed');
  await cluster.pause(old);
  await cluster.heal();
  assert.deepEqual(await added, { nodes: ['n4'] });
});

const threadResources = ['MessagePort', 'Worker'];

function threadResourceCount(): number {
  return process.getActiveResourcesInfo().filter((type) => threadResources.includes(type)).length;
}

test('closing a cluster after many faults leaks no worker thread or MessagePort', async (t) => {
  const before = threadResourceCount();
  const cluster = await endWithTest(
    t,
    LocalCluster.start({ ...steadyTiming, ...(await clusterPorts()) }),
  );
  await cluster.waitForReady();
  assert.ok(threadResourceCount() > before);
  await cluster.link('n1', 'n2', { delayMs: 5000 });
  await cluster.isolate('n3');
  await cluster.pause('n1');
  await cluster.kill('n2');
  await cluster.restart('n2');
  await cluster.pause('n2');
  await cluster.close();
  // The thread that replaces the killed one may still be starting. Piscina holds its port open until it is ready.
  // The count may end lower, because resources of earlier tests may have been released meanwhile.
  await until(() => threadResourceCount() <= before);
});
