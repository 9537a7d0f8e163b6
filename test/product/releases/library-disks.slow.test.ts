/**
 * These tests come from release 7d4de23, and check that programs written for it work with the current package. Read
 * library-helpers.ts before changing them.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { steadyTiming } from '../../helpers/timing.js';
import {
  assertEqualLogs,
  type Cluster,
  leaderAfter,
  startCluster,
  waitTimeoutMs,
  withClient,
  write,
  writeWithRetry,
} from './library-helpers.js';

function untilDead(cluster: Cluster, id: string): Promise<void> {
  const isDead = () => cluster.status().nodes.some((n) => n.id === id && n.state === 'dead');
  return cluster.waitUntil(isDead, waitTimeoutMs, `${id} to crash`);
}

for (const { type, says } of [
  { type: 'full', says: /space/ },
  { type: 'failing', says: /disk/ },
] as const) {
  test(`a node with a ${type} disk crashes with an error after every restart, until the disk is repaired`, async () => {
    await using cluster = await startCluster({ ...steadyTiming, port: 0 });
    await cluster.waitForReady();
    const broken = 'n2';
    await cluster.disk(broken, { type });
    await writeWithRetry(cluster, 'first', 'value');
    await untilDead(cluster, broken);
    assert.match(cluster.status().nodes[1]?.error ?? '', says);
    // The node may crash before it starts serving clients, or right after.
    await cluster.restart(broken).catch(() => {});
    await writeWithRetry(cluster, 'second', 'value');
    await untilDead(cluster, broken);
    await cluster.disk(broken, { type: 'ok' });
    await cluster.restart(broken);
    await assertEqualLogs(cluster);
  });
}

test('a cluster with slow disks elects a leader and commits writes', async () => {
  await using cluster = await startCluster({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  for (const id of ['n1', 'n2', 'n3']) await cluster.disk(id, { type: 'slow', delayMs: 50 });
  const old = await leaderAfter(cluster, null);
  await cluster.kill(old);
  await leaderAfter(cluster, old);
  await writeWithRetry(cluster, 'key', 'value');
  await cluster.restart(old);
  await assertEqualLogs(cluster);
});

test('a disk that fakes fsync loses an acknowledged write on a kill, and a normal disk does not', async () => {
  await using cluster = await startCluster({ nodes: 1, port: 0 });
  const get = (key: string) => withClient(cluster, 'n1', (client) => client.get(key));
  const killAndRestart = async () => {
    await cluster.kill('n1');
    await cluster.restart('n1');
    await cluster.waitForReady();
  };
  await cluster.waitForReady();
  await write(cluster, 'n1', 'before', 'value');
  await cluster.disk('n1', { type: 'lying' });
  await write(cluster, 'n1', 'lie', 'value');
  assert.equal(await get('lie'), 'value');
  await killAndRestart();
  assert.equal(await get('before'), 'value');
  assert.equal(await get('lie'), null);
  await cluster.disk('n1', { type: 'ok' });
  await write(cluster, 'n1', 'truth', 'value');
  await killAndRestart();
  assert.equal(await get('truth'), 'value');
});

test('a node that lost entries to a faked fsync gets them back from the next leader', async () => {
  await using cluster = await startCluster({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  await cluster.disk('n1', { type: 'lying' });
  await writeWithRetry(cluster, 'key', 'value');
  // Wait for all nodes to have the write. Otherwise a node without it could elect a leader together
  // with the node that lost it.
  await assertEqualLogs(cluster);
  await cluster.kill('n1');
  await cluster.restart('n1');
  const staleLeader = await leaderAfter(cluster, null);
  await cluster.kill(staleLeader);
  await leaderAfter(cluster, staleLeader);
  await cluster.restart(staleLeader);
  await assertEqualLogs(cluster);
  assert.equal(await withClient(cluster, 'n1', (client) => client.get('key')), 'value');
});

test('disk() rejects an unknown node or a negative delay, and changes nothing', async () => {
  await using cluster = await startCluster({ nodes: 1, port: 0 });
  await assert.rejects(cluster.disk('n2', { type: 'full' }), { code: 'LETO_NO_SUCH_NODE' });
  const tooSlow = { type: 'slow', delayMs: -1 } as const;
  await assert.rejects(cluster.disk('n1', tooSlow), { code: 'LETO_BAD_OPTION' });
  assert.ok(!cluster.view().events.some(({ event }) => event === 'diskChanged'));
});
