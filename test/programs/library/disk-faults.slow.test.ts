/** Disk faults in a cluster of several real nodes. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Cluster, startCluster } from '../../../src/programs/library/index.ts';
import { assertEqualLogs, waitTimeoutMs, withClient } from '../../engines/cluster/fault-cluster.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { leaderAfter, writeWithRetry } from './faults.ts';

function untilDead(cluster: Cluster, id: string): Promise<void> {
  const isDead = () => cluster.status().nodes.some((n) => n.id === id && n.state === 'dead');
  return cluster.waitFor(isDead, { timeoutMs: waitTimeoutMs, what: `${id} to crash` });
}

for (const { type, says } of [
  { type: 'full', says: /space/ },
  { type: 'failing', says: /disk/ },
] as const) {
  test(`a node whose disk is ${type} crashes and says so, each time, until its disk is repaired`, async () => {
    await using cluster = await startCluster({ ...steadyTiming, follower: 'error' });
    await cluster.waitForReady();
    const broken = 'n2';
    await cluster.disk(broken, { type });
    await writeWithRetry(cluster, 'first', 'value');
    await untilDead(cluster, broken);
    assert.match(cluster.status().nodes[1]?.error ?? '', says);
    // It may crash before it serves clients, or right after.
    await cluster.restart(broken).catch(() => {});
    await writeWithRetry(cluster, 'second', 'value');
    await untilDead(cluster, broken);
    await cluster.disk(broken, { type: 'ok' });
    await cluster.restart(broken);
    await assertEqualLogs(cluster);
  });
}

test('a node that lost entries to a lying disk gets them again from the next leader', async () => {
  await using cluster = await startCluster({ ...steadyTiming, follower: 'error' });
  await cluster.waitForReady();
  await cluster.disk('n1', { type: 'lying' });
  await writeWithRetry(cluster, 'key', 'value');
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
