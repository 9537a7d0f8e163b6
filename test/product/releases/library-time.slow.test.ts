/**
 * These tests come from release 7d4de23, and check that programs written for it work with the current package. Read
 * library-helpers.ts before changing them.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type ClusterEvent,
  leaderOf,
  type TransportKind,
} from '../../../src/core/control/index.js';
import {
  assertEqualLogs,
  type Cluster,
  leaderAfter,
  othersThan,
  startCluster,
  waitTimeoutMs,
  withClient,
} from './library-helpers.js';

const transports: readonly TransportKind[] = ['message-port', 'tcp'];
/** An upper bound on the number of step() calls, higher than any of these tests needs. */
const stepsMax = 200;

async function readyCluster(transport: TransportKind, nodes = 3): Promise<Cluster> {
  const cluster = await startCluster({ port: 0, transport, nodes });
  await cluster.waitForReady();
  return cluster;
}

function rolesOf(cluster: Cluster): string {
  const roles = cluster.status().nodes.flatMap(({ id, role }) => (role ? [`${id} ${role}`] : []));
  return roles.join(', ');
}

/**
 * Describes the message or timer that the next step() will run while the clock is stopped, as in `n1 <- PreVote` or `n1
 * timer`.
 */
function nextOf(cluster: Cluster): string {
  const [first] = cluster.view().held;
  if (!first) return 'nothing';
  const { node } = first;
  return first.type === 'timer' ? `${node} timer` : `${node} <- ${first.message.type}`;
}

async function stepUntil(cluster: Cluster, holds: () => boolean): Promise<void> {
  for (let step = 0; step < stepsMax && !holds(); step += 1) await cluster.step();
  assert.ok(holds(), 'it never comes to pass');
}

function eventsOf(cluster: Cluster, ...names: readonly ClusterEvent['event'][]): ClusterEvent[] {
  return cluster.view().events.filter(({ event }) => names.includes(event));
}

for (const transport of transports) {
  test(`${transport}: with the cluster's clock stopped, step() advances an election one message at a time`, async () => {
    await using cluster = await readyCluster(transport);
    await cluster.speed(0);
    assert.equal(cluster.status().speed, 0);
    const old = await leaderAfter(cluster, null);
    await cluster.kill('leader');
    await stepUntil(cluster, () => nextOf(cluster).endsWith('timer'));
    const a = nextOf(cluster).split(' ')[0] ?? '';
    const [b = ''] = othersThan(cluster, old, a);
    const steps: readonly [next: string, roles: readonly [string, string]][] = [
      [`${a} timer`, ['preCandidate', 'follower']],
      [`${b} <- PreVote`, ['preCandidate', 'follower']],
      [`${a} <- PreVoteReply`, ['candidate', 'follower']],
      [`${b} <- RequestVote`, ['candidate', 'follower']],
      [`${a} <- RequestVoteReply`, ['leader', 'follower']],
      [`${b} <- AppendEntries`, ['leader', 'follower']],
    ];
    for (const [next, [roleOfA, roleOfB]] of steps) {
      assert.equal(nextOf(cluster), next);
      await cluster.step();
      const expected = [`${a} ${roleOfA}`, `${b} ${roleOfB}`].sort().join(', ');
      assert.equal(rolesOf(cluster), expected, `after ${next}`);
    }
    await cluster.speed(1);
    assert.deepEqual(cluster.view().held, []);
    assert.deepEqual(
      eventsOf(cluster, 'speedChanged').map(({ speed }) => speed),
      [0, 1],
    );
    await cluster.restart('all');
    await assertEqualLogs(cluster);
  });

  test(`${transport}: with the cluster's clock stopped, a write is acknowledged only after step() delivers it to a majority`, async () => {
    await using cluster = await readyCluster(transport);
    const leader = await leaderAfter(cluster, null);
    await cluster.speed(0);
    await stepUntil(cluster, () => nextOf(cluster).endsWith('timer'));
    await withClient(cluster, leader, async (client) => {
      let isAnswered = false;
      const answer = client.set('a', 'b').finally(() => {
        isAnswered = true;
      });
      const waits = () => nextOf(cluster).endsWith('<- AppendEntries');
      await cluster.waitUntil(waits, waitTimeoutMs, 'the write to wait at a follower');
      assert.ok(!isAnswered);
      await stepUntil(cluster, () => nextOf(cluster) === `${leader} <- AppendEntriesReply`);
      assert.ok(!isAnswered);
      await cluster.step();
      assert.equal(await answer, 'OK');
    });
    await cluster.speed(1);
    await assertEqualLogs(cluster);
  });

  for (const nodes of [3, 5]) {
    test(`${transport}: align() makes election timers expire together, which splits the vote among ${nodes} nodes`, async () => {
      await using cluster = await readyCluster(transport, nodes);
      const old = await leaderAfter(cluster, null);
      await cluster.align();
      await cluster.align();
      assert.equal(eventsOf(cluster, 'timersAligned').length, 2);
      await cluster.kill('leader');
      await leaderAfter(cluster, old);
      assertSplit(cluster, nodes - 1);
      await cluster.restart('all');
      await assertEqualLogs(cluster);
    });
  }
}

/** Asserts that `count` nodes were candidates in the same term, and that none of them won it. */
function assertSplit(cluster: Cluster, count: number): void {
  const lost = eventsOf(cluster, 'killed', 'paused', 'linkChanged').at(-1)?.at ?? '';
  const since = (name: ClusterEvent['event']) =>
    eventsOf(cluster, name).filter(({ at }) => at >= lost);
  const [first, ...others] = since('becameCandidate');
  const rivals = others.filter(({ term }) => term === first?.term);
  assert.equal(rivals.length, count - 1);
  assert.ok(since('becameLeader').every(({ term }) => term !== first?.term));
}

for (const loss of ['pause', 'isolate'] as const) {
  test(`align(), which makes election timers expire together, causes a split vote when the leader is lost through ${loss}()`, async () => {
    await using cluster = await readyCluster('message-port');
    const old = await leaderAfter(cluster, null);
    await cluster.align();
    await cluster[loss]('leader');
    await leaderAfter(cluster, old);
    assertSplit(cluster, 2);
  });
}

test("with the cluster's clock stopped, align() expires all election timers at once, and calling step() leads to a split vote", async () => {
  await using cluster = await readyCluster('message-port');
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

test('a request by align() to make election timers expire together is cancelled when leadership is transferred', async () => {
  await using cluster = await readyCluster('message-port');
  const old = await leaderAfter(cluster, null);
  await cluster.align();
  const [next = ''] = othersThan(cluster, old);
  await cluster.transfer(next);
  await cluster.waitUntil((view) => leaderOf(view)?.id === next, waitTimeoutMs, 'the next leader');
  await cluster.pause(old);
  await cluster.resume(old);
  await assertEqualLogs(cluster);
  assert.equal(leaderOf(cluster.view())?.id, next);
});

test("a node restarted while the cluster's clock is stopped receives no message until step() delivers it", async () => {
  await using cluster = await readyCluster('message-port');
  const old = await leaderAfter(cluster, null);
  await cluster.speed(0);
  const [other = ''] = othersThan(cluster, old);
  await cluster.kill(other);
  await cluster.restart(other);
  await stepUntil(cluster, () => nextOf(cluster) === `${other} <- AppendEntries`);
  const report = () => cluster.view().nodes.find(({ id }) => id === other)?.report;
  assert.equal(report()?.leader, null);
  await cluster.step();
  await cluster.waitUntil(() => report()?.leader === old, waitTimeoutMs, 'it to follow');
  await cluster.speed(0.5);
  await assertEqualLogs(cluster);
});

test("with the cluster's clock stopped, a message on a delayed link is listed as a pending timer of its sender until the delay ends", async () => {
  await using cluster = await readyCluster('message-port');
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

test("step() rejects unless the cluster's clock is stopped and a node is running, and speed() rejects the factor 1.5", async () => {
  await using cluster = await readyCluster('message-port');
  await assert.rejects(cluster.step(), {
    code: 'LETO_NODE_STATE',
    message: /cluster\.speed\(0\)/,
  });
  await assert.rejects(cluster.speed(1.5), { code: 'LETO_BAD_OPTION' });
  await cluster.speed(0);
  await cluster.kill('all');
  await assert.rejects(cluster.step(), { code: 'LETO_NODE_STATE', message: /no node is running/ });
});

test("close() completes while the cluster's clock is stopped and a client is waiting for a write", async () => {
  const cluster = await readyCluster('message-port');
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
