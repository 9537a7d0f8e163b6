/** Tests how often a node wakes up to report its state to the UIs that watch it. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import {
  ClusterCounters,
  type ElectionTimer,
  type WatchLevel,
} from '../../../src/core/control/index.ts';
import type { RaftState } from '../../../src/core/raft/index.ts';
import { busyTicksMax } from '../../../src/node/runtime/adaptive-timer.ts';
import { ClientWatch } from '../../../src/node/runtime/telemetry/client-watch.ts';
import { NodeTelemetry } from '../../../src/node/runtime/telemetry/node-telemetry.ts';
import { timerReadingMs } from '../../../src/node/runtime/telemetry/timer-reading.ts';
import { report } from '../../core/control/fixtures.ts';
import { connection } from '../../core/replica/replica-node.ts';
import { vote } from '../transport/messages.ts';
import { drive } from './driven-node.ts';
import { request } from './requests.ts';
import { stopTime } from './stopped-time.ts';

/** Returns the telemetry of a node that has been idle for a while. */
function watchIdle(t: TestContext, level: WatchLevel, timer = (): ElectionTimer | null => null) {
  const { replica, driver } = drive(t);
  driver.stop();
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const takeReport = t.mock.fn(() => report({ electionTimer: timer() }));
  const clientWatch = new ClientWatch(() => {}, replica, false);
  const telemetry = new NodeTelemetry(
    () => {},
    takeReport,
    undefined,
    new ClusterCounters(),
    clientWatch,
  );
  const wakeUpsIn = (ms: number) => {
    takeReport.mock.resetCalls();
    for (let passed = 0; passed < ms; passed += 10) t.mock.timers.tick(10);
    return takeReport.mock.callCount();
  };
  telemetry.start();
  telemetry.watch(level);
  wakeUpsIn(100 * busyTicksMax);
  return { telemetry, replica, wakeUpsIn };
}

for (const [level, count] of [
  ['none', 0],
  ['changes', 10],
  ['heartbeats', 100],
] as const) {
  test(`an idle node samples its state ${count} times in ten seconds when telemetry detail is set to "${level}"`, (t) => {
    const { telemetry, wakeUpsIn } = watchIdle(t, level);
    assert.equal(wakeUpsIn(10_000), count);
    telemetry.stop();
    assert.equal(wakeUpsIn(10_000), 0);
  });
}

test('activity on an idle node briefly shortens its telemetry sampling interval from 1 s to 100 ms', (t) => {
  const { telemetry, replica, wakeUpsIn } = watchIdle(t, 'changes');
  for (const happen of [
    () => telemetry.turnEnded(replica.raftState, 1),
    () => telemetry.requestSubmitted(request(connection(), 'get a')),
    () => telemetry.requestsAnswered([]),
    () => telemetry.turnEnded(replica.raftState, 0.1),
    () => telemetry.turnEnded({ ...replica.raftState, nowMs: 250 }, 1),
    () => telemetry.observe({ type: 'clientDisconnected', client: 1 }),
    () => telemetry.messageSent(vote(1), true),
    () => telemetry.watch('changes'),
    () => telemetry.clockChanged(),
  ]) {
    happen();
    assert.deepEqual([50, 1900, 3000].map(wakeUpsIn), [1, 19, 3]);
  }
});

test('an idle node keeps its low sampling rate when it wakes up and finds nothing to do', (t) => {
  const { telemetry, replica, wakeUpsIn } = watchIdle(t, 'changes');
  telemetry.turnEnded(replica.raftState, 1);
  wakeUpsIn(3000);
  telemetry.turnTaken(replica.raftState, { events: [], uncertain: [] });
  telemetry.turnEnded(replica.raftState, 1);
  assert.equal(wakeUpsIn(2000), 2);
});

test('an idle node samples telemetry every 100 ms while its election timer counts down, and otherwise once a second', (t) => {
  let timer = { leftMs: 60_000, timeoutMs: 60_000 };
  let move = () => ({ ...timer, leftMs: timer.leftMs - 100 });
  const { wakeUpsIn } = watchIdle(t, 'changes', () => {
    timer = move();
    return timer;
  });
  assert.equal(wakeUpsIn(10_000), 100);
  move = () => timer;
  wakeUpsIn(100 * busyTicksMax);
  assert.equal(wakeUpsIn(10_000), 10);
  move = () => ({ leftMs: timer.timeoutMs + 1, timeoutMs: timer.timeoutMs + 1 });
  assert.equal(wakeUpsIn(10_000), 10);
});

test('the reported election timer stays full while heartbeats are punctual, except in slow motion', () => {
  for (const [electionTimeoutMsMin, nowMs, speed, readingMs] of [
    [300, 1100, 1, 1000],
    [300, 1101, 1, 1101],
    [300, 1010, 0.5, 1010],
    [90, 1070, 2, 1000],
    [90, 1071, 2, 1071],
  ] as const) {
    const raft = {
      electionDeadlineMs: 1400,
      electionTimeoutMs: 400,
      options: { heartbeatIntervalMs: 50, electionTimeoutMsMin },
    } as RaftState;
    assert.equal(timerReadingMs(raft, { nowMs, speed }), readingMs);
  }
});

test('a node counts its messages, except lost ones, and times its syncs in milliseconds', (t) => {
  const { telemetry } = watchIdle(t, 'none');
  for (const isLost of [false, true, false, false]) telemetry.messageSent(vote(1), isLost);
  for (const term of [1, 2]) telemetry.messageReceived(vote(term));
  const pass = stopTime(t);
  const timesMs: number[] = [];
  const onSynced = telemetry.timedSync((ms) => timesMs.push(ms));
  pass(8);
  onSynced();
  const { messagesSent, messagesReceived, syncedWrites, syncMsP99, counts } = telemetry;
  assert.deepEqual(
    [messagesSent, messagesReceived, syncedWrites, syncMsP99, timesMs],
    [3, 2, 1, 8, [8]],
  );
  assert.deepEqual(
    [...counts.sent, ...counts.received],
    [
      ['n2', 3],
      ['n1', 2],
    ],
  );
  telemetry.stop();
});
