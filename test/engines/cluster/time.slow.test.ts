import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:net';
import { type TestContext, test } from 'node:test';
import type { ClusterEvent, TransportKind } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { leaderAfter } from '../../helpers/lasting-leader.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { countRetry, retryUntil } from '../../helpers/retries.ts';
import { steadyTimeouts } from '../../helpers/timing.ts';
import {
  assertEqualLogs,
  othersThan,
  waitTimeoutMs,
  withClient,
  writeToLeader,
} from './fault-cluster.ts';
import { nextOf, rolesOf } from './time-words.ts';

const transports: readonly TransportKind[] = ['message-port', 'tcp'];
/** More steps than any of these tests needs. */
const stepsMax = 200;

/** Starts a cluster and waits until it is ready. It uses the default timeouts, because these tests are about the timers. */
async function readyCluster(
  t: TestContext,
  transport: TransportKind,
  nodes = 3,
): Promise<LocalCluster> {
  const cluster = await endWithTest(
    t,
    LocalCluster.start({ ...(await clusterPorts()), transport, nodes }),
  );
  await cluster.waitForReady();
  return cluster;
}

/**
 * Slows time down, and resolves with the leader. In slow time, delays on a busy machine cannot
 * trigger an election, so the only elections are those that the test causes.
 */
async function keepLeader(cluster: LocalCluster): Promise<string> {
  await cluster.speed(0.05);
  await cluster.waitForReady(waitTimeoutMs);
  return leaderAfter(cluster, null);
}

/**
 * Stops time while all nodes follow one leader, and resolves with that leader. It retries because
 * on a busy machine time may stop in the middle of an election, which would then never finish.
 */
async function stopTime(cluster: LocalCluster): Promise<string> {
  await retryUntil('time stopped during an election', async () => {
    await cluster.waitForReady(waitTimeoutMs);
    await cluster.speed(0);
    const { nodes } = cluster.status();
    const leader = nodes.find(({ role }) => role === 'leader');
    const follows = (node: (typeof nodes)[number]) =>
      node.term === leader?.term && node.leader === leader?.id;
    if (leader && nodes.every(follows)) return true;
    await cluster.speed(1);
    return false;
  });
  return leaderAfter(cluster, null);
}

async function stepUntil(cluster: LocalCluster, holds: () => boolean): Promise<void> {
  for (let step = 0; step < stepsMax && !holds(); step += 1) await cluster.step();
  assert.ok(holds(), `not reached within ${stepsMax} steps`);
}

function eventsOf(
  cluster: LocalCluster,
  ...names: readonly ClusterEvent['event'][]
): ClusterEvent[] {
  return cluster.view().events.filter(({ event }) => names.includes(event));
}

for (const transport of transports) {
  test(`${transport}: with the cluster's clock stopped, an election can be stepped through one message at a time`, async (t) => {
    const cluster = await readyCluster(t, transport);
    const old = await stopTime(cluster);
    assert.equal(cluster.status().speed, 0);
    // Step through one heartbeat, so that both followers last hear the leader at the same instant. Otherwise the one
    // that heard it later might reject the other's PreVote (dissertation 4.2.3).
    await stepUntil(cluster, () => nextOf(cluster) === `${old} timer`);
    await cluster.step();
    await stepUntil(cluster, () => nextOf(cluster).endsWith('timer'));
    await cluster.kill(old);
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
      eventsOf(cluster, 'speedChanged')
        .slice(-2)
        .map(({ speed }) => speed),
      [0, 1],
    );
    await cluster.restart('all');
    await assertEqualLogs(cluster);
  });

  test(`${transport}: when messages are delivered one at a time, a write is acknowledged only after a follower's reply reaches the leader`, async (t) => {
    const cluster = await readyCluster(t, transport);
    const leader = await stopTime(cluster);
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
    test(`${transport}: with ${nodes} nodes, election timers that expire together split the vote`, async (t) => {
      const cluster = await readyCluster(t, transport, nodes);
      await assertLossSplits(cluster, async (leader) => {
        await cluster.align();
        await cluster.kill(leader);
      });
      assert.ok(eventsOf(cluster, 'timersAligned').length >= 2);
      await cluster.restart('all');
      await assertEqualLogs(cluster);
    });
  }
}

/** The number of retries allowed when the vote does not split. */
const failuresMax = 4;

/**
 * Checks that the vote is split when the leader is lost after `align` has set all election timers to expire together.
 * It retries because on a busy machine another leader may be elected first, or the vote requests may arrive too far
 * apart.
 */
async function assertLossSplits(
  cluster: LocalCluster,
  lose: (leader: string) => Promise<unknown>,
): Promise<void> {
  for (let failures = 0; ; failures += 1) {
    const old = await leaderAfter(cluster, null);
    await cluster.align();
    await lose(old);
    await leaderAfter(cluster, old);
    try {
      assertSplit(cluster, cluster.view().nodes.length - 1);
      return;
    } catch (error) {
      if (failures === failuresMax) throw error;
      countRetry('the vote did not split');
    }
    await Promise.all([cluster.heal(), cluster.resume('all'), cluster.restart('all')]);
    await cluster.waitForReady(waitTimeoutMs);
  }
}

/** Checks that all of `count` nodes were candidates in one term and none of them won it. */
function assertSplit(cluster: LocalCluster, count: number): void {
  const lost = eventsOf(cluster, 'killed', 'paused', 'linkChanged').at(-1)?.at ?? '';
  const since = (name: ClusterEvent['event']) =>
    eventsOf(cluster, name).filter(({ at }) => at >= lost);
  const [first, ...others] = since('becameCandidate');
  const rivals = others.filter(({ term }) => term === first?.term);
  assert.equal(rivals.length, count - 1);
  assert.ok(since('becameLeader').every(({ term }) => term !== first?.term));
}

for (const loss of ['pause', 'isolate'] as const) {
  test(`followers whose election timers are forced to expire together split the vote after the leader is ${loss}d`, async (t) => {
    const cluster = await readyCluster(t, 'message-port');
    await assertLossSplits(cluster, (leader) => cluster[loss](leader));
  });
}

test("while the cluster's clock is stopped, a pending message can be delivered, dropped or delayed, and a timer can be fired", async (t) => {
  const cluster = await readyCluster(t, 'message-port');
  const leader = await stopTime(cluster);
  const messages = () => cluster.view().held.filter((event) => event.type === 'message');
  const act = (type: 'run' | 'lose' | 'delay', event = '') => cluster.dispatch({ type, event });
  await stepUntil(cluster, () => nextOf(cluster).endsWith('timer'));
  await act('run', leader);
  const [first, second] = messages();
  assert.ok(first && second, 'a heartbeat to each follower');
  await act('delay', String(first.number));
  const [next, last] = messages();
  assert.equal(next?.number, second.number);
  assert.deepEqual(last?.message, first.message);
  await act('lose', String(last?.number));
  assert.deepEqual(
    messages().map(({ number }) => number),
    [second.number],
  );
  await act('run', String(second.number));
  assert.ok(messages().every(({ node }) => node === leader));
  const absent = { code: 'LETO_NODE_STATE', message: /nothing called 0 is held/ };
  await assert.rejects(act('run', '0'), absent);
  await assert.rejects(act('lose', leader), { code: 'LETO_BAD_OPTION' });
  await cluster.speed(1);
  await assert.rejects(act('run', leader), { code: 'LETO_NODE_STATE' });
});

test('forcing an election timeout makes a follower start an election, but fails on the leader', async (t) => {
  const cluster = await readyCluster(t, 'message-port');
  const leader = await keepLeader(cluster);
  const [other = ''] = othersThan(cluster, leader);
  const before = eventsOf(cluster, 'becamePreCandidate').length;
  await cluster.dispatch({ type: 'timeout', target: other });
  const hasAsked = () => eventsOf(cluster, 'becamePreCandidate').length > before;
  await cluster.waitUntil(hasAsked, waitTimeoutMs, 'it to ask');
  const timeout = cluster.dispatch({ type: 'timeout', target: await leaderAfter(cluster, null) });
  await assert.rejects(timeout, { code: 'LETO_NODE_STATE', message: /leads/ });
});

test('cluster.step() rejects if the clock is running or all nodes are dead, and cluster.speed() rejects an invalid speed', async (t) => {
  const cluster = await readyCluster(t, 'message-port');
  await assert.rejects(cluster.step(), {
    code: 'LETO_NODE_STATE',
    message: /leto-cluster speed 0/,
  });
  await assert.rejects(cluster.speed(1.5), { code: 'LETO_BAD_OPTION' });
  await cluster.speed(0);
  await cluster.kill('all');
  await assert.rejects(cluster.step(), { code: 'LETO_NODE_STATE', message: /no node is running/ });
});

test("a deposed leader serves no stale lease read after a pause during which the speed of the cluster's clock changed", async (t) => {
  const starting = LocalCluster.start({ ...steadyTimeouts, port: 0, nodes: 3, reads: 'lease' });
  const cluster = await endWithTest(t, starting);
  await cluster.waitForReady();
  await writeToLeader(cluster, 'k', 'old');
  const old = await leaderAfter(cluster, null);
  await cluster.speed(0.01);
  await cluster.isolate(old);
  await cluster.pause(old);
  await cluster.speed(1);
  await leaderAfter(cluster, old);
  await writeToLeader(cluster, 'k', 'new');
  await cluster.speed(0.01);
  // Send the read while the old leader is paused, so that it is already waiting in the socket when the node resumes.
  const { respPort } = cluster.status().nodes.find(({ id }) => id === old) ?? {};
  const socket = endWithTest(t, connect(respPort ?? 0, '127.0.0.1'));
  socket.write('GET k\r\n');
  const reply = once(socket, 'data');
  await cluster.resume(old);
  await cluster.speed(1);
  assert.match(String((await reply)[0]), /^-not leader|new/);
});
