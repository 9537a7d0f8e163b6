/** What each node is given at its start, and what a cluster needs of its machine and its data folder. */

import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setEnvironmentData } from 'node:worker_threads';
import { type ClusterOptions, type NodeId, planCluster } from '../../../src/core/control/index.ts';
import {
  deleteClusterData,
  openClusterFolder,
} from '../../../src/engines/cluster/data/cluster-folder.ts';
import { keepFiles } from '../../../src/engines/cluster/data/keep-files.ts';
import { createClusterData } from '../../../src/engines/cluster/data/new-cluster-data.ts';
import {
  checkDescriptors,
  flushingThreadsMax,
} from '../../../src/engines/cluster/descriptor-need.ts';
import { intentsToEndFaults } from '../../../src/engines/cluster/end-faults.ts';
import { Board, LocalCluster } from '../../../src/engines/cluster/index.ts';
import { shareAddresses } from '../../../src/engines/cluster/threads/mesh.ts';
import type { NodeHandle } from '../../../src/engines/cluster/threads/node-handle.ts';
import { toNodeSettings } from '../../../src/engines/cluster/threads/node-settings.ts';
import { readDescriptorsMax } from '../../../src/node/platform/index.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { cutLink, eventually, n1, n2, stub } from './fakes.ts';
import { withClient } from './fault-cluster.ts';

test('the nodes of a cluster share a secret', () => {
  const plan = planCluster({ transport: 'tcp' });
  const [one, two] = ['n1', 'n2'].map((id) => toNodeSettings(plan, 'c', nodeView(id)).secret);
  assert.match(one ?? '', /^[0-9a-f]{64}$/);
  assert.equal(one, two);
});

test('the ports count up from those of n1 unless they are free ones, and only n1 campaigns at once', () => {
  const settingsOf = (id: string, options: ClusterOptions) => {
    const { respPort, raftPort, httpPort, campaignsFirst } = toNodeSettings(
      planCluster({ transport: 'tcp', ...options }),
      'c',
      nodeView(id),
    );
    return [respPort, raftPort, httpPort, campaignsFirst];
  };
  const given = { port: 2000, raftPort: 3000, httpPort: 4000 };
  assert.deepEqual(settingsOf('n1', given), [2000, 3000, 4000, true]);
  assert.deepEqual(settingsOf('n3', given), [2002, 3002, 4002, false]);
  assert.deepEqual(settingsOf('n2', { port: 0, httpPort: 0 }), [0, 0, 0, false]);
  assert.deepEqual(settingsOf('n2', { port: 0 }), [0, 0, null, false]);
});

test('a node that starts and its peer learn the addresses of each other', () => {
  const board = new Board(
    clusterView(nodeView('n1', { raftPort: 1 }), nodeView('n2', { httpPort: 2 })),
  );
  const told: unknown[] = [];
  const handle = (id: NodeId) =>
    stub<NodeHandle>({ id, post: (message: object) => told.push([id, message]) });
  const started = handle(n1);
  shareAddresses(started, [started, handle(n2)], board);
  const at = (port: number) => ({ host: '127.0.0.1', port });
  assert.deepEqual(told, [
    [n1, { type: 'peerAddress', peer: n2, resp: at(5380), raft: null, http: at(2) }],
    [n2, { type: 'peerAddress', peer: n1, resp: at(5379), raft: at(1), http: null }],
  ]);
});

test('a cluster starts only if it needs less than three quarters of the limit on open files', (t) => {
  const setLimit = (limit: number) => setEnvironmentData('leto-cluster descriptorsMax', limit);
  const real = readDescriptorsMax();
  atEnd(t, () => setLimit(real));
  // The process needs 25, each node 15, and each ordered pair of nodes 2 with TCP. The relay needs 25.
  for (const [nodes, transport, hasRelay, need] of [
    [3, 'message-port', false, 70],
    [3, 'message-port', true, 95],
    [9, 'tcp', false, 304],
  ] as const) {
    const limit = Math.floor(need / 0.75);
    setLimit(limit);
    assert.throws(
      () => checkDescriptors(nodes, transport, hasRelay),
      new RegExp(`${nodes} nodes: .* only ${limit} files.* -n 4096`),
    );
    setLimit(limit + 1);
    checkDescriptors(nodes, transport, hasRelay);
  }
  setLimit(1023);
  assert.equal(flushingThreadsMax(), 1);
  setLimit(1024);
  assert.equal(flushingThreadsMax(), 10);
});

test('temporary files get access times a month ahead, so that no cleaner of the system deletes them', (t) => {
  t.mock.timers.enable({ apis: ['setInterval'] });
  const folder = temporaryFolder(t);
  const file = join(folder, 'n1', 'log');
  mkdirSync(join(folder, 'n1'));
  writeFileSync(file, '');
  const startMs = Date.now();
  const dayMs = 86_400_000;
  let day = 0;
  t.mock.method(Date, 'now', () => startMs + day * dayMs);
  const stop = keepFiles(folder);
  for (day of [0, 2, 5]) {
    if (day === 5) stop();
    t.mock.timers.tick(1000);
    assert.equal(Math.round((statSync(file).atimeMs - startMs) / dayMs), 30 + Math.min(day, 2));
  }
});

test("a data folder keeps its id and size, has one owner, and is deleted without the user's own files", async (t) => {
  const dataDir = temporaryFolder(t);
  const open = (options: ClusterOptions = {}) =>
    openClusterFolder(planCluster({ dataDir, ...options }));
  const clusterId = await createClusterData({ dataDir, nodes: 2 }, async (id) => id);
  for (const name of ['n1', 'n2', 'mine']) mkdirSync(join(dataDir, name));
  await assert.rejects(open({ nodes: 3 }), /belongs to a cluster of 2 nodes/);
  const folder = await open();
  try {
    assert.deepEqual(
      [folder.clusterId, folder.ids, folder.isComplete],
      [clusterId, [n1, n2], true],
    );
    await folder.discardIfNew();
    await folder.removeNode(n2);
    await assert.rejects(deleteClusterData(dataDir), /is in use by another process/);
  } finally {
    await folder.close();
  }
  await deleteClusterData(dataDir);
  assert.deepEqual(readdirSync(dataDir), ['mine']);
  await assert.rejects(open(), /is not empty and holds no cluster/);
});

test('faults are ended so that time and disks work again before any node restarts', () => {
  assert.deepEqual(intentsToEndFaults(clusterView(), 1), []);
  const view = clusterView(nodeView('n2', { state: 'dead' }), nodeView('n3', { state: 'paused' }));
  const faults = { ...view.faults, disks: [{ node: n2, type: 'full' } as const] };
  assert.deepEqual(intentsToEndFaults({ ...view, faults, links: [cutLink(n1, n2)] }, 0.5), [
    { type: 'speed', factor: 0.5 },
    { type: 'disk', target: n2, fault: { type: 'ok' } },
    { type: 'heal' },
    { type: 'resume', target: 'all' },
    { type: 'restart', target: 'all' },
  ]);
});

test('a node whose data is gone stays dead and says why, instead of starting empty', async (t) => {
  const dataDir = temporaryFolder(t);
  await createClusterData({ dataDir, nodes: 1 }, async () => {});
  const cluster = await endWithTest(t, LocalCluster.start({ dataDir, port: 0 }));
  const { nodes, events } = cluster.view();
  assert.deepEqual([nodes[0]?.state, events.map(({ event }) => event)], ['dead', ['crashed']]);
  await assert.rejects(cluster.restart(n1), {
    code: 'LETO_DATA_DAMAGED',
    message: nodes[0]?.error,
  });
});

test('a node that a full disk has crashed starts again with its data once the disk is repaired', async (t) => {
  const ports = await clusterPorts();
  const cluster = await endWithTest(t, LocalCluster.start({ nodes: 1, ...ports }));
  await cluster.waitForReady();
  const increment = () => withClient(cluster, n1, (client) => client.incr('a'));
  await increment();
  await cluster.disk(n1, { type: 'full' });
  await assert.rejects(increment());
  await eventually(() => cluster.view().events.some(({ event }) => event === 'crashed'));
  assert.match(cluster.status().nodes[0]?.error ?? '', /disk/);
  await cluster.disk(n1, { type: 'ok' });
  await cluster.restart(n1);
  await cluster.waitForReady();
  assert.deepEqual([await increment(), cluster.status().nodes[0]?.error], [2, undefined]);
});
