import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { test } from 'node:test';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { clusterPorts, holdPort, reservePorts } from '../../helpers/ports.ts';
import { endWithTest, fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';

const folder = temporaryFolder(fileScope());

test("closing a cluster deletes the cluster's temporary data folder, even while a node is being added", async (t) => {
  const cluster = await endWithTest(t, LocalCluster.start({ ...steadyTiming, port: 0 }));
  await cluster.waitForReady();
  const added = assert.rejects(cluster.add());
  await cluster.close();
  assert.ok(!existsSync(cluster.dataDir));
  await added;
  assert.ok(!existsSync(cluster.dataDir));
});

test("pause('leader') and resume('all') return the ids of the nodes that they paused or resumed", async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  const { nodes } = await cluster.pause('leader');
  const paused = cluster.status().nodes.filter(({ state }) => state === 'paused');
  assert.deepEqual(
    paused.map(({ id }) => id),
    nodes,
  );
  assert.deepEqual(await cluster.resume('all'), { nodes });
});

test('adding a node on a port that is in use leaves no member or folder behind, and can be retried', async (t) => {
  const port = await reservePorts(4);
  await using cluster = await LocalCluster.start({ ...steadyTiming, port });
  await cluster.waitForReady();
  const program = endWithTest(t, createServer()).listen(port + 3, '127.0.0.1');
  await once(program, 'listening');
  await assert.rejects(cluster.add(), { code: 'LETO_PORT_TAKEN' });
  program.close();
  assert.equal(cluster.status().nodes.length, 3);
  assert.equal(existsSync(join(cluster.dataDir, 'n4')), false);
  assert.deepEqual(await cluster.add(), { nodes: ['n4'] });
});

test('promote() resolves only after the promoted node reports itself as a voter, even over slow links', async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  await cluster.add({ learner: true });
  for (const from of ['n1', 'n2', 'n3']) {
    await cluster.link(from, 'n4', { delayMs: 100, oneWay: true });
  }
  await cluster.promote('n4');
  assert.equal(cluster.status().nodes.find(({ id }) => id === 'n4')?.voter, true);
});

test('the timeout error of waitForReady names the condition that it waited for', async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, port: 0 });
  await cluster.kill('all');
  const message = /^timed out after 0\.05 s waiting for the cluster to be ready/;
  await assert.rejects(cluster.waitForReady(50), { code: 'LETO_TIMED_OUT', message });
});

test('starting a cluster on a port that is in use fails with an error that names the port', async (t) => {
  const first = await reservePorts(2);
  const port = await holdPort(t, first + 1);
  const dataDir = join(folder, 'never');
  const start = endWithTest(t, LocalCluster.start({ nodes: 2, port: first, dataDir }));
  const message = new RegExp(`port ${port} is in use by another program; choose another --port`);
  await assert.rejects(start, { code: 'LETO_PORT_TAKEN', message });
  assert.equal(existsSync(dataDir), false, 'nothing stays of it');
});

test('when two clusters start concurrently in the same new folder, one runs and the other is rejected', async (t) => {
  const dataDir = join(folder, 'contested');
  const start = () => endWithTest(t, LocalCluster.start({ port: 0, dataDir }));
  const starts = await Promise.allSettled([start(), start()]);
  const [refused] = starts.flatMap((each) => (each.status === 'rejected' ? [each.reason] : []));
  assert.equal(refused?.code, 'LETO_DATA_LOCKED');
  assert.match(refused.message, /another cluster is starting with the data in .*contested; choose/);
  const [running] = starts.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
  assert.ok(running, 'one of the two runs');
  await running.waitForReady();
});

test('a node with unreadable data stays dead, and startup fails only if no node can run', async (t) => {
  const dataDir = join(folder, 'unreadable');
  await (await endWithTest(t, LocalCluster.start({ port: 0, dataDir }))).close();
  const spoil = async (id: string) => {
    await rm(join(dataDir, id, 'node.json'));
    await mkdir(join(dataDir, id, 'node.json'));
  };
  await spoil('n2');
  const cluster = await endWithTest(t, LocalCluster.start({ ...steadyTiming, port: 0, dataDir }));
  const { nodes } = cluster.view();
  assert.deepEqual(
    nodes.map(({ state }) => state),
    ['running', 'dead', 'running'],
  );
  assert.match(nodes[1]?.error ?? '', /^cannot use .*node\.json \(EISDIR/);
  await cluster.close();
  await Promise.all(['n1', 'n3'].map(spoil));
  await assert.rejects(endWithTest(t, LocalCluster.start({ port: 0, dataDir })), {
    code: 'LETO_UNEXPECTED',
  });
});

test("restart('all') restarts the healthy nodes even if one node has damaged data", async (t) => {
  const dataDir = join(folder, 'damaged');
  await (await endWithTest(t, LocalCluster.start({ ...(await clusterPorts()), dataDir }))).close();
  await rm(join(dataDir, 'n2', 'raft-log'), { recursive: true });
  await using cluster = await LocalCluster.start({
    ...steadyTiming,
    ...(await clusterPorts()),
    dataDir,
  });
  await cluster.kill('all');
  await assert.rejects(cluster.restart('all'), { code: 'LETO_DATA_DAMAGED' });
  const states = cluster.view().nodes.map(({ state }) => state);
  assert.deepEqual(states, ['running', 'dead', 'running']);
});
