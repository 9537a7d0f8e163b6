/** Tests that the set of running nodes and the file cluster.json follow the committed Raft configuration. */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { NodeView } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { episodesOf } from '../../../src/screens/picture/index.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { othersThan, waitTimeoutMs, withClient, write } from './fault-cluster.ts';

async function optionsFor(dataDir: string) {
  return { ...steadyTiming, ...(await clusterPorts()), dataDir };
}

async function assertN2Leaves(cluster: LocalCluster, dataDir: string): Promise<void> {
  await cluster.waitUntil((view) => view.nodes.length === 2, waitTimeoutMs, 'two nodes');
  const { nodes, former } = JSON.parse(readFileSync(join(dataDir, 'cluster.json'), 'utf8'));
  assert.deepEqual({ nodes, former }, { nodes: ['n1', 'n3'], former: ['n2'] });
}

test('with one of three voters down, removing another requires `force`, and completes only after the dead voter restarts', async (t) => {
  const dataDir = temporaryFolder(t, 'late');
  await using cluster = await LocalCluster.start(await optionsFor(dataDir));
  await cluster.waitForReady();
  await cluster.transfer('n1');
  await cluster.kill('n3');
  await assert.rejects(cluster.remove('n2'), /n3 is not answering/);
  const leave = withClient(cluster, 'n2', (client) => client.call('leave', 'n2'));
  await assert.rejects(leave, /NOQUORUM no answer from n3/);
  await write(cluster, 'n1', 'a', '1');
  await assert.rejects(cluster.remove('n2', { force: true }), /no leader.*may still happen/);
  assert.deepEqual(othersThan(cluster), ['n1', 'n2', 'n3']);
  await cluster.restart('n3');
  await assertN2Leaves(cluster, dataDir);
  assert.deepEqual((await cluster.add()).nodes, ['n2']);
});

test('a node that is removed with the LEAVE command stays out of the cluster after a restart, even if cluster.json still lists it', async (t) => {
  const dataDir = temporaryFolder(t, 'leave');
  await using first = await LocalCluster.start(await optionsFor(dataDir));
  await first.waitForReady();
  const record = readFileSync(join(dataDir, 'cluster.json'));
  assert.equal(await withClient(first, 'n2', (client) => client.call('leave', 'n2')), 'OK');
  await assertN2Leaves(first, dataDir);
  await first[Symbol.asyncDispose]();
  writeFileSync(join(dataDir, 'cluster.json'), record);
  await using second = await LocalCluster.start(await optionsFor(dataDir));
  await assertN2Leaves(second, dataDir);
});

test('stop(), kill() and remove() accept a node that the LEAVE command has already removed', async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, ...(await clusterPorts()) });
  await cluster.waitForReady();
  await cluster.transfer('n1');
  const until = (holds: (node: NodeView | undefined) => boolean) => () =>
    cluster.waitUntil(({ nodes }) => holds(nodes[2]), waitTimeoutMs, 'n3 to go');
  const moments = [async () => {}, until((n3) => n3?.state !== 'running'), until((n3) => !n3)];
  for (const moment of moments) {
    for (const verbs of [['stop', 'remove'], ['kill', 'remove'], ['remove']] as const) {
      await withClient(cluster, 'n1', (client) => client.call('leave', 'n3'));
      await moment();
      for (const verb of verbs) assert.deepEqual((await cluster[verb]('N3')).nodes, ['n3']);
      assert.deepEqual(othersThan(cluster), ['n1', 'n2']);
      await assert.rejects(cluster.remove('n3'), { code: 'LETO_NO_SUCH_NODE' });
      assert.deepEqual((await cluster.add()).nodes, ['n3']);
    }
  }
});

test('kill() works on a node that was removed with the LEAVE command and then added again', async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, ...(await clusterPorts()) });
  await cluster.waitForReady();
  await cluster.transfer('n1');
  await withClient(cluster, 'n1', (client) => client.call('leave', 'n3'));
  await cluster.waitUntil((view) => view.nodes.length === 2, waitTimeoutMs, 'two nodes');
  await cluster.add();
  await cluster.kill('n3');
  assert.equal(cluster.view().nodes[2]?.state, 'dead');
});

test('cluster.add() leaves no extra node behind when it fails for lack of a quorum', async () => {
  // Without CheckQuorum the leader does not step down when its followers die, so no new term can cancel the membership
  // change.
  const options = { ...steadyTiming, ...(await clusterPorts()), checkQuorum: false };
  await using cluster = await LocalCluster.start(options);
  await cluster.waitForReady();
  await cluster.transfer('n1');
  await cluster.kill('n2');
  await cluster.kill('n3');
  await assert.rejects(cluster.add(), /n2 and n3 are not answering/);
  await cluster.waitUntil((view) => view.nodes.length === 3, waitTimeoutMs, 'three nodes');
  assert.deepEqual(othersThan(cluster), ['n1', 'n2', 'n3']);
});

test('an add that finds no leader is told as a failed add, and not as a kill or a removal', async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  await cluster.dispatch({ type: 'speed', factor: 0 });
  const failure = cluster.add().then(
    () => 'added',
    (error) => error.message,
  );
  // The new node has yet to open its disk and start its thread.
  await cluster.waitUntil((view) => view.nodes.length === 4, waitTimeoutMs, 'a fourth node');
  await cluster.pause('leader');
  const why = await failure;
  const told = episodesOf(cluster.view(), true).map(({ lines }) => lines[0]?.text);
  assert.equal(told.at(-1), `n4 could not be added: ${why}.`);
  assert.doesNotMatch(told.join(), /killed|removed/);
});
