/** Tests of release 7d4de23, run against today's package: see library-helpers.ts. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { steadyTiming } from '../../helpers/timing.ts';
import {
  assertEqualLogs,
  type Cluster,
  leaderAfter,
  waitTimeoutMs as patienceMs,
  startCluster,
  withClient,
  write,
  writeWithRetry as writeAnyhow,
} from './library-helpers.ts';

function untilDead(cluster: Cluster, id: string): Promise<void> {
  const isDead = () => cluster.status().nodes.some((n) => n.id === id && n.state === 'dead');
  return cluster.waitUntil(isDead, patienceMs, `${id} to crash`);
}

for (const { type, says } of [
  { type: 'full', says: /space/ },
  { type: 'failing', says: /disk/ },
] as const) {
  test(`a node whose disk is ${type} crashes and says so, each time, until its disk is mended`, async () => {
    await using cluster = await startCluster({ ...steadyTiming, port: 0 });
    await cluster.waitForReady();
    const broken = 'n2';
    await cluster.disk(broken, { type });
    await writeAnyhow(cluster, 'first', 'value');
    await untilDead(cluster, broken);
    assert.match(cluster.status().nodes[1]?.error ?? '', says);
    // It may crash before it serves clients, or right after.
    await cluster.restart(broken).catch(() => {});
    await writeAnyhow(cluster, 'second', 'value');
    await untilDead(cluster, broken);
    await cluster.disk(broken, { type: 'ok' });
    await cluster.restart(broken);
    await assertEqualLogs(cluster);
  });
}

test('with slow disks a leader is elected, and commits', async () => {
  await using cluster = await startCluster({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  for (const id of ['n1', 'n2', 'n3']) await cluster.disk(id, { type: 'slow', delayMs: 50 });
  const old = await leaderAfter(cluster, null);
  await cluster.kill(old);
  await leaderAfter(cluster, old);
  await writeAnyhow(cluster, 'key', 'value');
  await cluster.restart(old);
  await assertEqualLogs(cluster);
});

test('a lying disk loses an acknowledged write at the next kill, and an honest one does not', async () => {
  await using cluster = await startCluster({ nodes: 1, port: 0 });
  const get = (key: string) => withClient(cluster, 'n1', (client) => client.get(key));
  const liveAgain = async () => {
    await cluster.kill('n1');
    await cluster.restart('n1');
    await cluster.waitForReady();
  };
  await cluster.waitForReady();
  await write(cluster, 'n1', 'before', 'value');
  await cluster.disk('n1', { type: 'lying' });
  await write(cluster, 'n1', 'lie', 'value');
  assert.equal(await get('lie'), 'value');
  await liveAgain();
  assert.equal(await get('before'), 'value');
  assert.equal(await get('lie'), null);
  await cluster.disk('n1', { type: 'ok' });
  await write(cluster, 'n1', 'truth', 'value');
  await liveAgain();
  assert.equal(await get('truth'), 'value');
});

test('a node that has lost what its disk lied about is given it again by the next leader', async () => {
  await using cluster = await startCluster({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  await cluster.disk('n1', { type: 'lying' });
  await writeAnyhow(cluster, 'key', 'value');
  // Otherwise those who never had it could elect a leader together with the one that forgot it.
  await assertEqualLogs(cluster);
  await cluster.kill('n1');
  await cluster.restart('n1');
  const believer = await leaderAfter(cluster, null);
  await cluster.kill(believer);
  await leaderAfter(cluster, believer);
  await cluster.restart(believer);
  await assertEqualLogs(cluster);
  assert.equal(await withClient(cluster, 'n1', (client) => client.get('key')), 'value');
});

test('bad faults are refused with a code, and change nothing', async () => {
  await using cluster = await startCluster({ nodes: 1, port: 0 });
  await assert.rejects(cluster.disk('n2', { type: 'full' }), { code: 'LETO_NO_SUCH_NODE' });
  const tooSlow = { type: 'slow', delayMs: -1 } as const;
  await assert.rejects(cluster.disk('n1', tooSlow), { code: 'LETO_BAD_OPTION' });
  assert.ok(!cluster.view().events.some(({ event }) => event === 'diskChanged'));
});
