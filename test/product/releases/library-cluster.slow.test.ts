/**
 * These tests come from release 7d4de23, and check that programs written for it work with the current package. Read
 * library-helpers.ts before changing them.
 */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { mkdir, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { leaderOf } from '../../../src/core/control/index.js';
import { connectTo } from '../../helpers/load.js';
import { holdPort, reservePorts } from '../../helpers/ports.js';
import { fileScope, temporaryFolder } from '../../helpers/resources.js';
import { steadyTiming } from '../../helpers/timing.js';
import { startCluster } from './library-helpers.js';

const folder = temporaryFolder(fileScope());

test('a single-node cluster becomes ready and serves reads and writes', async (t) => {
  await using cluster = await startCluster({ nodes: 1, port: 0 });
  await cluster.waitForReady();
  const client = connectTo(t, cluster.addresses()[0]?.port ?? 0);
  await client.connect();
  assert.equal(await client.set('a', 'b'), 'OK');
  assert.equal(await client.get('a'), 'b');
  client.disconnect();
});

test('close() deletes the data folder of a temporary cluster', async () => {
  const cluster = await startCluster({ nodes: 1, port: 0 });
  const { dataDir } = cluster;
  assert.ok(existsSync(join(dataDir, 'n1')));
  await cluster.close();
  assert.ok(!existsSync(dataDir));
});

test('close() can be called repeatedly and concurrently', async () => {
  const cluster = await startCluster({ nodes: 1, port: 0 });
  await Promise.all([cluster.close(), cluster.close(), cluster.close({ force: true })]);
  await cluster.close();
});

test('data in `dataDir` survives close() and is loaded by the next start', async (t) => {
  const dataDir = join(folder, 'kept');
  for (const round of [1, 2, 3]) {
    await using cluster = await startCluster({ ...steadyTiming, port: 0, dataDir });
    await cluster.waitForReady();
    const client = connectTo(t, leaderOf(cluster.view())?.respPort ?? 0);
    await client.connect();
    assert.equal(await client.incr('rounds'), round);
    client.disconnect();
  }
});

test('a restarted node keeps its port and comes back with the whole log', async () => {
  await using cluster = await startCluster({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  const leader = leaderOf(cluster.view());
  assert.ok(leader?.respPort);
  await cluster.kill('leader');
  await cluster.waitUntil((view) => leaderOf(view) !== null, 60_000, 'the next leader');
  await cluster.restart(leader.id);
  await cluster.waitForReady();
  const status = cluster.status();
  const back = status.nodes.find(({ id }) => id === leader.id);
  assert.equal(back?.respPort, leader.respPort);
  assert.equal(back?.role, 'follower');
  for (const node of status.nodes) assert.equal(node.lastLogIndex, back?.lastLogIndex);
});

test('invalid kill and restart calls reject with an error code and a reason', async () => {
  await using cluster = await startCluster({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  await assert.rejects(cluster.kill('n7'), { code: 'LETO_NO_SUCH_NODE', message: /n1, n2, n3/ });
  await assert.rejects(cluster.restart('n1'), { code: 'LETO_NODE_STATE', message: /running/ });
  await cluster.kill('n1');
  await assert.rejects(cluster.kill('n1'), { code: 'LETO_NODE_STATE', message: /dead/ });
  await cluster.kill('all');
  await assert.rejects(cluster.kill('leader'), { code: 'LETO_NO_SUCH_NODE' });
  await cluster.close();
  await assert.rejects(cluster.restart('all'), { code: 'LETO_CLUSTER_GONE' });
});

test('waitForReady times out with LETO_TIMED_OUT when all nodes are dead', async () => {
  await using cluster = await startCluster({ ...steadyTiming, port: 0 });
  await cluster.kill('all');
  await assert.rejects(cluster.waitForReady(50), { code: 'LETO_TIMED_OUT', message: /ready/ });
});

test('startCluster rejects with LETO_PORT_TAKEN and the number of the port in use', async (t) => {
  const port = await holdPort(t, (await reservePorts(2)) + 1);
  const dataDir = join(folder, 'never');
  const start = startCluster({ nodes: 2, port: port - 1, dataDir });
  const message = new RegExp(`port ${port} is in use by another program; choose another \`port\``);
  await assert.rejects(start, { code: 'LETO_PORT_TAKEN', message });
  await rm(dataDir, { recursive: true, force: true });
});

test('startCluster rejects with LETO_DATA_UNWRITABLE if it cannot create the data folder', async () => {
  const file = join(folder, 'a-file');
  await writeFile(file, '');
  const start = startCluster({ port: 0, dataDir: join(file, 'below') });
  await assert.rejects(start, { code: 'LETO_DATA_UNWRITABLE', message: /a-file/ });
});

test('startCluster refuses a data folder that holds unrelated files, and leaves them alone', async () => {
  const dataDir = join(folder, 'other');
  await mkdir(dataDir);
  await writeFile(join(dataDir, 'precious'), '');
  await assert.rejects(startCluster({ port: 0, dataDir }), { code: 'LETO_DATA_FOREIGN' });
  assert.deepEqual(await readdir(dataDir), ['precious']);
});

test('startCluster rejects `nodes: 5` for the data of a three-node cluster', async () => {
  const dataDir = join(folder, 'three');
  await (await startCluster({ port: 0, dataDir })).close();
  const start = startCluster({ nodes: 5, port: 0, dataDir });
  await assert.rejects(start, { code: 'LETO_BAD_OPTION', message: /start it without `nodes`/ });
});

test('a second cluster on the same data folder rejects with LETO_DATA_LOCKED', async () => {
  const dataDir = join(folder, 'shared');
  await using first = await startCluster({ ...steadyTiming, port: 0, dataDir });
  await assert.rejects(startCluster({ port: 0, dataDir }), { code: 'LETO_DATA_LOCKED' });
  await first.waitForReady();
});

const losses = [
  { what: 'its database', path: ['n2', 'raft-log'] },
  { what: 'its identity', path: ['n2', 'node.json'] },
  { what: 'its whole folder', path: ['n2'] },
];

for (const { what, path } of losses) {
  test(`a node that lost ${what} stays down with an error, and restarts once the files are restored`, async () => {
    const dataDir = join(folder, what.replaceAll(' ', '-'));
    await (await startCluster({ port: 0, dataDir })).close();
    const lost = join(dataDir, ...path);
    await rename(lost, `${lost}.aside`);
    await using cluster = await startCluster({ ...steadyTiming, port: 0, dataDir });
    const n2 = cluster.view().nodes[1];
    assert.equal(n2?.state, 'dead');
    assert.match(n2?.error ?? '', /n2.* is damaged: .*; this node stays down/);
    await cluster.waitUntil((view) => leaderOf(view) !== null, 60_000, 'a leader of the others');
    await assert.rejects(cluster.restart('n2'), { code: 'LETO_DATA_DAMAGED' });
    await rm(lost, { recursive: true, force: true });
    await rename(`${lost}.aside`, lost);
    await cluster.restart('n2');
    await cluster.waitForReady();
  });
}
