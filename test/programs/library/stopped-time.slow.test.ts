/** Real nodes whose time is stopped and stepped through. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { type ClusterEvent, leaderOf } from '../../../src/core/control/index.ts';
import { type Cluster, startCluster } from '../../../src/programs/library/index.ts';
import {
  assertEqualLogs,
  othersThan,
  waitTimeoutMs,
  withClient,
} from '../../engines/cluster/fault-cluster.ts';
import { nextOf, rolesOf } from '../../engines/cluster/time-words.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { quickElections } from '../../helpers/timing.ts';
import { leaderAfter } from './faults.ts';

/** More than any of these tests needs. */
const stepsMax = 200;

async function readyCluster(t: TestContext): Promise<Cluster> {
  const cluster = await endWithTest(t, startCluster(quickElections));
  await cluster.waitForReady();
  return cluster;
}

async function stepUntil(cluster: Cluster, holds: () => boolean): Promise<void> {
  for (let step = 0; step < stepsMax && !holds(); step += 1) await cluster.step();
  assert.ok(holds(), 'it never comes to pass');
}

function eventsOf(cluster: Cluster, ...names: readonly ClusterEvent['event'][]): ClusterEvent[] {
  return cluster.view().events.filter(({ event }) => names.includes(event));
}

/** All campaigned in one term, and none of them won it. */
function assertSplit(cluster: Cluster, count: number): void {
  const lost = eventsOf(cluster, 'killed', 'paused', 'linkChanged').at(-1)?.at ?? '';
  const since = (name: ClusterEvent['event']) =>
    eventsOf(cluster, name).filter(({ at }) => at >= lost);
  const [first, ...others] = since('becameCandidate');
  const rivals = others.filter(({ term }) => term === first?.term);
  assert.equal(rivals.length, count - 1);
  assert.ok(since('becameLeader').every(({ term }) => term !== first?.term));
}

test('while time stands still the timers run out at once, and the steps split the vote', async (t) => {
  const cluster = await readyCluster(t);
  const old = await leaderAfter(cluster, null);
  await cluster.speed(0);
  await cluster.kill('leader');
  await cluster.align();
  const others = othersThan(cluster, old);
  assert.equal(rolesOf(cluster), others.map((id) => `${id} preCandidate`).join(', '));
  const split = others.map((id) => `${id} candidate`).join(', ');
  await stepUntil(cluster, () => rolesOf(cluster) === split);
  await stepUntil(cluster, () => leaderOf(cluster.view()) !== null);
  assertSplit(cluster, 2);
});

test('a pending `align` ends when another node takes over', async (t) => {
  const cluster = await readyCluster(t);
  const old = await leaderAfter(cluster, null);
  await cluster.align();
  const [next = ''] = othersThan(cluster, old);
  await cluster.transfer(next);
  await cluster.waitFor((view) => leaderOf(view)?.id === next, {
    timeoutMs: waitTimeoutMs,
    what: 'the next leader',
  });
  await cluster.pause(old);
  await cluster.resume(old);
  await assertEqualLogs(cluster);
  assert.equal(leaderOf(cluster.view())?.id, next);
});

test('a node that starts while time is stopped holds its messages until they are stepped through', async (t) => {
  const cluster = await readyCluster(t);
  const old = await leaderAfter(cluster, null);
  await cluster.speed(0);
  const [other = ''] = othersThan(cluster, old);
  await cluster.kill(other);
  await cluster.restart(other);
  await stepUntil(cluster, () => nextOf(cluster) === `${other} <- AppendEntries`);
  const report = () => cluster.view().nodes.find(({ id }) => id === other)?.report;
  assert.equal(report()?.leader, null);
  await cluster.step();
  await cluster.waitFor(() => report()?.leader === old, {
    timeoutMs: waitTimeoutMs,
    what: 'it to follow',
  });
  await cluster.speed(0.5);
  await assertEqualLogs(cluster);
});

test('a message on a slow link is a timer of its sender', async (t) => {
  const cluster = await readyCluster(t);
  const leader = await leaderAfter(cluster, null);
  const [a = ''] = othersThan(cluster, leader);
  await cluster.speed(0);
  await stepUntil(cluster, () => nextOf(cluster).endsWith('timer'));
  await cluster.link(leader, a, { delayMs: 7, oneWay: true });
  await cluster.step();
  const due = cluster.view().held.find(({ type, node }) => type === 'timer' && node === leader);
  assert.deepEqual(due, { type: 'timer', node: leader, inMs: 7 });
  await stepUntil(cluster, () => nextOf(cluster) === `${leader} timer`);
  await cluster.step();
  assert.equal(nextOf(cluster), `${a} <- AppendEntries`);
});

test('a cluster whose time stands still is closed in spite of a client that waits', async (t) => {
  const cluster = await readyCluster(t);
  const leader = await leaderAfter(cluster, null);
  await cluster.speed(0);
  await withClient(cluster, leader, async (client) => {
    const answer = Promise.allSettled([client.set('a', 'b')]);
    await cluster.stop('leader');
    await cluster.close();
    const [{ status }] = await answer;
    assert.equal(status, 'rejected');
  });
});
