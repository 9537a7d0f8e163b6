/** Tests what a UI that watches a real cluster is shown about client requests and stored keys. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { waitTimeoutMs, withClient } from './fault-cluster.ts';

async function startReady(t: TestContext, hideValues: boolean): Promise<LocalCluster> {
  const options = { nodes: 1, hideValues, ...(await clusterPorts()) };
  const cluster = await endWithTest(t, LocalCluster.start(options));
  await cluster.waitForReady(waitTimeoutMs);
  return cluster;
}

/** Sends the commands to n1, and returns the requests and keys that the cluster's view shows after the last reply. */
async function shownAfter(cluster: LocalCluster, lines: readonly string[]): Promise<string[]> {
  const node = () => cluster.view().nodes[0];
  await cluster.waitUntil(() => Boolean(node()?.store), waitTimeoutMs, 'the keys');
  await withClient(cluster, 'n1', async (client) => {
    for (const [name = '', ...args] of [...lines, 'GET last'].map((line) => line.split(' '))) {
      await client.call(name, ...args);
    }
  });
  const notes = () => node()?.requests?.notes ?? [];
  const isLast = () =>
    notes().some(({ command, state }) => command === 'GET last' && state === 'done');
  await cluster.waitUntil(isLast, waitTimeoutMs, 'the last reply');
  return [
    ...notes()
      .slice(0, -1)
      .map(({ command, reply }) => `${command}: ${reply}`),
    ...(node()?.store?.pairs ?? []).map(({ key, value }) => `${key} = ${value}`),
  ];
}

test('cluster.view() includes client requests and stored keys only while the cluster has a watch() subscriber, and never includes passwords', async (t) => {
  const cluster = await startReady(t, false);
  await withClient(cluster, 'n1', (client) => client.set('early', '1'));
  assert.ok(cluster.view().nodes.every(({ requests, store }) => !requests && !store));
  const stop = cluster.watch(() => {});
  const lines = [
    'SET lamp on',
    'ACL SETUSER app on >secret ~* +@all',
    'AUTH app secret',
    'GET lamp',
  ];
  assert.deepEqual(await shownAfter(cluster, lines), [
    'SET lamp on: OK',
    'ACL SETUSER: OK',
    'GET lamp: "on"',
    'lamp = on',
    'early = 1',
  ]);
  stop();
  const isCleared = () => cluster.view().nodes.every(({ requests, store }) => !requests && !store);
  await cluster.waitUntil(isCleared, waitTimeoutMs, 'the end of the reports');
});

test('the hideValues option replaces values with "(hidden)" in the displayed requests, replies and stored data', async (t) => {
  const cluster = await startReady(t, true);
  cluster.watch(() => {});
  assert.deepEqual(await shownAfter(cluster, ['SET lamp on', 'GET lamp']), [
    'SET lamp (hidden): OK',
    'GET lamp: (hidden)',
    'lamp = (hidden)',
  ]);
});
