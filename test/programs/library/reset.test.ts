/** The steps of a reset, on a cluster whose engine is a fake. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { LetoError } from '../../../src/core/base/index.ts';
import type { ClusterEngine } from '../../../src/engines/cluster/index.ts';
import { ClientConnection, ConnectionClosed } from '../../../src/node/client/index.ts';
import { resetCluster } from '../../../src/programs/library/reset.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { fakeCluster, fakeRedis, n1, n2, reporting } from '../../engines/cluster/fakes.ts';

/** Returns a cluster of a leader and a follower, whose ports reply with what `answer` returns. */
async function twoNodes(
  t: TestContext,
  answer = (_line: string, _node: string): unknown => 'OK',
  own: Partial<ClusterEngine> = {},
) {
  const leader = await fakeRedis(t, (line) => answer(line, 'n1'));
  const follower = await fakeRedis(t, (line) => answer(line, 'n2'));
  const nodes = [
    { ...reporting('n1', { voters: [n1, n2] }), respPort: leader.port },
    nodeView('n2', { respPort: follower.port }),
  ];
  const engine = { restoreDefaultUser: async () => true, ...own };
  const fake = fakeCluster({ ...clusterView(), nodes }, engine);
  const reset = (timeoutMs = 30_000) => resetCluster(fake.cluster, {}, timeoutMs);
  const kills = () => fake.orders.filter(({ type }) => type === 'kill');
  return { ...fake, leader, follower, reset, kills };
}

/** Returns a function that moves `performance.now()` ahead. */
function skippingTime(t: TestContext): (ms: number) => void {
  const now = performance.now.bind(performance);
  let skippedMs = 0;
  t.mock.method(performance, 'now', () => now() + skippedMs);
  return (ms) => {
    skippedMs += ms;
  };
}

test('a reset flushes only the leader, and kills a node that a script blocks', async (t) => {
  const errors = [new Error('LOADING'), new Error('BUSY')];
  const answer = (_: string, node: string) => (node === 'n2' && errors.shift()) || 'OK';
  const { reset, kills, leader, follower } = await twoNodes(t, answer);
  await reset();
  assert.deepEqual(kills(), [{ type: 'kill', nodes: [n2] }]);
  assert.deepEqual(leader.asked.slice(-2), ['flushall', 'script flush']);
  assert.deepEqual(follower.asked, Array(3).fill('client unpause'));
});

test('a reset kills a node that does not answer within two seconds', async (t) => {
  const { reset, kills } = await twoNodes(t);
  const opens = t.mock.method(ClientConnection, 'open').mock;
  opens.mockImplementationOnce(() => Promise.reject(new ConnectionClosed(null)));
  await reset();
  assert.deepEqual(
    [opens.calls[0]?.arguments[1], kills()],
    [2000, [{ type: 'kill', nodes: [n1] }]],
  );
});

test('a reset starts over if a node crashes, or a user or a node is not restored, and ends with snapshots', async (t) => {
  const steps: string[] = [];
  const { reset, cluster, board } = await twoNodes(t, (line) => {
    if (line === 'flushall') steps.push(line);
    return 'OK';
  });
  const closes = t.mock.method(ClientConnection.prototype, 'close').mock;
  const opens = t.mock.method(ClientConnection, 'open').mock;
  let attempt = 0;
  t.mock.method(cluster, 'endFaults', async () => {
    attempt += 1;
    steps.push(`attempt ${attempt}`);
    board.change(n2, { state: attempt === 1 ? 'dead' : 'running' });
  });
  t.mock.method(cluster, 'restoreDefaultUser', async () => attempt !== 2);
  t.mock.method(cluster, 'drainClients', async () => void steps.push('drain'));
  t.mock.method(cluster, 'clearNode', async (id: string, isLeader: boolean) => {
    if (isLeader) steps.push(`clear ${id}`);
    else if (attempt === 3) throw new Error('n2 is paused');
  });
  t.mock.method(cluster, 'waitForReady', async () => void steps.push('wait'));
  t.mock.method(cluster, 'dispatchFault', async (intent: object) => {
    steps.push(Object.values(intent).join(' '));
  });
  await reset();
  const emptying = [2, 3, 4].map((count) => `attempt ${count}, drain, flushall, clear n1`);
  assert.equal(
    steps.join(', '),
    `attempt 1, ${emptying.join(', ')}, wait, snapshot n1, snapshot n2`,
  );
  assert.equal(closes.callCount(), opens.callCount());
});

test('a reset waits again for a backlog that a node may have given up on', async (t) => {
  const { reset, cluster } = await twoNodes(t);
  const skip = skippingTime(t);
  const durationsMs = [5000, 6000, 0];
  t.mock.method(cluster, 'drainClients', async () => skip(Number(durationsMs.shift())));
  await reset();
  assert.deepEqual(durationsMs, []);
});

test('a reset fails, and deletes no key, if a client never stops sending', async (t) => {
  const { reset, cluster, leader } = await twoNodes(t);
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const skip = skippingTime(t);
  t.mock.method(cluster, 'drainClients', async () => {
    skip(5000);
    t.mock.timers.tick(5000);
  });
  await assert.rejects(reset(), {
    code: 'LETO_TIMED_OUT',
    message: /within 30 s: the commands of a busy client .* stop your application/,
  });
  assert.deepEqual(leader.asked, ['client unpause']);
});

test('a reset changes nothing in a durable cluster that no test started, or one that another file uses', async (t) => {
  const durable = await twoNodes(t, undefined, { isTemporary: false, dataDir: '/data' });
  const shared = await twoNodes(t);
  t.mock.method(shared.cluster, 'isAlone', async () => false);
  for (const [{ reset, cluster, leader }, code, message] of [
    [durable, 'LETO_BAD_OPTION', /keeps its data in \/data; start a cluster for the tests/],
    [shared, 'LETO_FAULT_MISSED', /run the test files one after another/],
  ] as const) {
    const { mock } = t.mock.method(cluster, 'endFaults');
    await assert.rejects(reset(), { code, message });
    assert.deepEqual([mock.callCount(), leader.asked], [0, []]);
  }
});

test('a reset that times out names the node that is in the way', async (t) => {
  const { reset, board } = await twoNodes(t);
  board.change(n2, { state: 'starting' });
  await assert.rejects(reset(5), {
    message: 'the cluster cannot be reset within 0.005 s: n2 is starting',
  });
});

test('a reset passes on the error of a step, and begins no step after its timeout', async (t) => {
  const { reset, cluster } = await twoNodes(t);
  const failure = new LetoError('LETO_TIMED_OUT', 'n2 does not answer');
  const { mock } = t.mock.method(cluster, 'restoreDefaultUser', () => Promise.reject(failure));
  await assert.rejects(reset(), failure);
  const faultsEnded = Promise.withResolvers<void>();
  t.mock.method(cluster, 'endFaults', () => faultsEnded.promise);
  await assert.rejects(reset(1), /needs more time; raise timeoutMs/);
  faultsEnded.resolve();
  await setImmediate();
  assert.equal(mock.callCount(), 1);
});
