/** Tests whole check runs against fake nodes that may return wrong data. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LetoError } from '../../../src/core/base/errors.ts';
import { errorReply, nullReply, type Reply } from '../../../src/core/base/index.ts';
import { type ClusterEvent, type NodeState, toStatus } from '../../../src/core/control/index.ts';
import { findCommand, type StateMachine } from '../../../src/core/kv/index.ts';
import { judge, type Operation } from '../../../src/core/linearizability/index.ts';
import { HistoryRecorder } from '../../../src/programs/check/history-recorder.ts';
import {
  type CheckOptions,
  type ClusterUnderTest,
  runCheck,
} from '../../../src/programs/check/index.ts';
import { WriteGaps } from '../../../src/programs/check/write-gaps.ts';
import { exampleClusterEvent } from '../../core/control/example-events.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { failed, get, incr, set, unknown } from '../../core/linearizability/operations.ts';
import { n1, n2 } from '../../core/raft/node.ts';
import { newMachine } from '../../helpers/machines.ts';
import { fakeClock } from './fake-clock.ts';
import { FakeNode } from './fake-node.ts';

const bounds = { configurationsMax: 100_000, isOverdue: () => false };
const options: CheckOptions = {
  seconds: 3600,
  clients: 12,
  keys: 3,
  faults: [],
  seed: 1,
  probesWrites: false,
  keyPrefix: 'run:',
};

function run(machine: StateMachine, [name = '', ...args]: readonly string[]): Reply {
  return findCommand(name)?.run(machine.store, args, 0) ?? errorReply('ERR unknown command');
}

/** Runs a check against fake nodes until they have received `commandCount` commands. */
async function checkNodes(
  reacts: readonly ((args: string[]) => Reply)[],
  commandCount: number,
  changes: Partial<ClusterUnderTest & CheckOptions> = {},
) {
  const stopping = new AbortController();
  if (commandCount === 0) stopping.abort();
  let count = 0;
  const counted = (react: (args: string[]) => Reply) => (args: string[]) => {
    count += 1;
    if (count >= commandCount) stopping.abort();
    return react(args);
  };
  const nodes = await Promise.all(reacts.map((react) => FakeNode.listen(counted(react))));
  const views = nodes.map(({ address }, at) => nodeView(`n${at + 1}`, { respPort: address.port }));
  const status = async () => toStatus({ ...clusterView(), nodes: views }, 0);
  const cluster = { status, dispatch: async () => [], onEvent: () => () => {}, ...changes };
  try {
    return await runCheck(cluster, { ...options, ...changes }, stopping.signal, () => {});
  } finally {
    await Promise.all(nodes.map((node) => node.close()));
  }
}

test('the linearizability check passes on healthy nodes, and ends by reading every key', async () => {
  const machine = newMachine();
  const react = (args: string[]) => run(machine, args);
  const { history, tally, gap, ...rest } = await checkNodes([react, react], 500);
  assert.deepEqual(rest, { faults: {}, crashes: [], unreadKeys: 0 });
  assert.deepEqual(judge(history, bounds), { type: 'linearizable' });
  // Allow unknown outcomes, because on a busy machine a client may time out before the reply arrives.
  assert.equal(tally.ok + tally.unknown, history.length);
  assert.ok(gap.longestMsWithoutWrite > 0);
  assert.equal(gap.longestGapMsWithoutMajority, 0);
  const keys = new Set(history.map(({ key }) => key));
  const last = history.slice(-keys.size);
  assert.deepEqual(
    new Set(last.map(({ op, key }) => `${op} ${key}`)),
    new Set([...keys].map((key) => `get ${key}`)),
  );
  for (const key of keys) assert.match(key, /^run:/);
});

test('the linearizability check fails when one node serves stale reads', async () => {
  const machine = newMachine();
  const behind = newMachine();
  const react = (args: string[]) => run(machine, args);
  const isRead = ([name]: readonly string[]) => name === 'GET';
  const lag = (args: string[]) => run(isRead(args) ? behind : machine, args);
  const { history } = await checkNodes([react, lag], 200);
  assert.equal(judge(history, bounds).type, 'NOT linearizable');
});

test('the linearizability check fails when a node loses acknowledged writes', async () => {
  const machine = newMachine();
  let lastValue = '';
  const forget = (args: string[]) => {
    if (args[0] === 'GET') return run(newMachine(), args);
    lastValue = args[2] ?? lastValue;
    return run(machine, args);
  };
  const { history } = await checkNodes([forget], 100, { keys: 1 });
  assert.notEqual(lastValue, '');
  assert.equal(judge(history, bounds).type, 'NOT linearizable');
});

test('the linearizability check reports which nodes crashed and why', async () => {
  const machine = newMachine();
  let emit: (event: ClusterEvent) => void = () => {};
  const react = (args: string[]) => {
    emit(exampleClusterEvent(1, 'n1', 'becameLeader'));
    emit(exampleClusterEvent(2, 'n2', 'crashed'));
    emit = () => {};
    return run(machine, args);
  };
  const onEvent: ClusterUnderTest['onEvent'] = (listener) => {
    emit = listener;
    return () => {};
  };
  const { crashes } = await checkNodes([react], 50, { onEvent });
  assert.deepEqual(crashes, ['n2 crashed: out of memory']);
});

test('the linearizability check aborts if injecting a fault throws an error', async (t) => {
  fakeClock(t);
  const machine = newMachine();
  const dispatch = async () => {
    throw new LetoError('LETO_CLUSTER_GONE', 'the cluster hung up');
  };
  const react = (args: string[]) => run(machine, args);
  const endless = Number.POSITIVE_INFINITY;
  const check = checkNodes([react], endless, { dispatch, faults: ['kill'] });
  await assert.rejects(check, { code: 'LETO_CLUSTER_GONE' });
});

test('the linearizability check counts the time before the first write and after the last when it measures the longest write outage', () => {
  const longestGapMs = (history: readonly Operation[], endMs: number) => {
    const inNs = history.map((each) => ({ ...each, endNs: each.endNs * 1e6 }));
    return new WriteGaps().longest(inNs, endMs * 1e6).longestMsWithoutWrite;
  };
  const history = [set('a', 1, 10), get('a', 12, 13), incr('1', 20, 25), set('b', 26, 99)];
  assert.equal(longestGapMs(history, 30), 15);
  assert.equal(longestGapMs(history, 50), 25);
  assert.equal(longestGapMs([set('a', 1, 40)], 50), 40);
  assert.equal(
    longestGapMs([get('a', 12, 13), failed(set('a', 1, 20)), unknown(set('a', 1, 30))], 50),
    50,
  );
});

test('the linearizability check reports how much of the longest write outage was spent without a quorum', () => {
  const gaps = new WriteGaps();
  const observe = (atMs: number, second: NodeState, cut = false) => {
    const nodes = [
      nodeView('n1'),
      nodeView('n2', { state: second }),
      nodeView('n3', { state: 'dead' }),
    ];
    const links = [{ drop: 0, delayMs: 0, jitterMs: 0, from: n1, to: n2, cut }];
    gaps.observe(toStatus({ ...clusterView(), nodes, links }, 0), atMs * 1e6);
  };
  observe(1, 'dead');
  observe(5, 'running');
  observe(20, 'paused');
  observe(30, 'running', true);
  observe(40, 'running');
  observe(95, 'dead');
  assert.deepEqual(gaps.longest([set('a', 0, 10e6)], 100e6), {
    longestMsWithoutWrite: 90,
    longestGapMsWithoutMajority: 25,
  });
});

test('the final reads try the nodes in turn for 30 s, and count the keys that none would return', async (t) => {
  const clock = fakeClock(t, 10_000);
  t.mock.method(HistoryRecorder.prototype, 'nowNs', () => clock.nowMs * 1e6);
  const refuse = () => errorReply('CLUSTERDOWN no leader');
  const { history, unreadKeys } = await checkNodes([refuse, () => nullReply], 0, { keys: 4 });
  assert.deepEqual(
    history.map(({ key, ok }) => `${key} ${ok}`),
    ['run:r0.0 false', 'run:r0.0 true', 'run:c0.0 false', 'run:c0.0 true', 'run:a0.0 false'],
  );
  assert.equal(unreadKeys, 2);
  await assert.rejects(checkNodes([], 0), /no node of the cluster serves clients/);
});

test('faults end after three quarters of a short check, and 3 s before the end of a long one', async (t) => {
  const timers = t.mock.method(globalThis, 'setTimeout');
  for (const seconds of [8, 60]) await checkNodes([() => nullReply], 0, { seconds, keys: 0 });
  assert.deepEqual(
    timers.mock.calls.map((call) => call.arguments[1]),
    [6000, 8000, 57_000, 60_000],
  );
});
