/** Tests the exact sizes and times at which a snapshot becomes due. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { StateMachine } from '../../../src/core/kv/index.ts';
import { type Entry, entryBytes, type RaftState } from '../../../src/core/raft/index.ts';
import type { ReplicaOptions } from '../../../src/core/replica/index.ts';
import { SnapshotSchedule } from '../../../src/core/replica/snapshot-schedule.ts';
import { ReplicaNode } from './replica-node.ts';

const logBytes = 1024 * 1024;
const pauseMs = 5 * 300;

function scheduleWith(bytes: number, change: Partial<ReplicaOptions> = {}): SnapshotSchedule {
  const options = { snapshotLogBytesMin: logBytes, electionTimeoutMsMax: 300, ...change };
  const schedule = new SnapshotSchedule({ ...new ReplicaNode().options, ...options });
  grow(schedule, bytes);
  return schedule;
}

function grow(schedule: SnapshotSchedule, bytes: number): void {
  const empty = { kind: 'command', data: '' } as Entry;
  schedule.applied({ ...empty, data: 'x'.repeat(bytes - entryBytes(empty)) });
}

const raftAt = (nowMs: number, entries = 0) =>
  ({ nowMs, lastApplied: 7 + entries, snapshot: { index: 7 } }) as RaftState;
const machineOf = (usedBytes = 0, size = 0) => ({ keyspace: { usedBytes, size } }) as StateMachine;

function assertDueFrom(first: number, isDue: (value: number) => boolean): void {
  assert.deepEqual([isDue(first - 1), isDue(first)], [false, true], `due from ${first}`);
}

test('a snapshot is due once the log is as large as both the configured size and the state', () => {
  assertDueFrom(logBytes, (bytes) => scheduleWith(bytes).isDue(raftAt(0), machineOf()));
  assertDueFrom(3e6, (bytes) => scheduleWith(bytes).isDue(raftAt(0), machineOf(3e6)));
});

test('a larger state needs more log entries before a snapshot is due', () => {
  for (const [first, machine, snapshotLogEntriesPerKey] of [
    [100, machineOf(), 0],
    [500, machineOf(0, 1000), 0],
    [2048, machineOf(2 * 1024 * 1024), 0],
    [150, machineOf(0, 50), 3],
    [300, machineOf(0, 200), 3],
  ] as const) {
    const schedule = scheduleWith(500, { snapshotLogEntriesMin: 100, snapshotLogEntriesPerKey });
    assertDueFrom(first, (entries) => schedule.isDue(raftAt(0, entries), machine));
  }
});

test('a sixteenth of the usual log is enough after five election timeouts with hardly any writes', () => {
  const isDue = (bytes: number, laterBytes: number, waitedMs: number) => {
    const schedule = scheduleWith(bytes - laterBytes);
    schedule.isDue(raftAt(9000), machineOf());
    grow(schedule, laterBytes);
    return schedule.isDue(raftAt(9000 + waitedMs), machineOf());
  };
  assertDueFrom(logBytes / 16, (bytes) => isDue(bytes, 1024, pauseMs));
  assertDueFrom(pauseMs, (waitedMs) => isDue(logBytes / 16, 1024, waitedMs));
  assert.equal(isDue(logBytes / 16, 1025, pauseMs), false);
});

test("a stopping node waits for a snapshot of its own or of a long log, but not for the leader's", () => {
  assertDueFrom(logBytes / 64, (bytes) => scheduleWith(bytes).isDueAtStop(raftAt(0), machineOf()));
  const staging = (leaderId: string | null) => ({ staging: { leaderId } }) as RaftState;
  assert.equal(scheduleWith(500).isDueAtStop(staging(null), machineOf()), true);
  assert.equal(scheduleWith(logBytes).isDueAtStop(staging('n2'), machineOf()), false);
});

test('a snapshot that the disk has dropped is due again after five election timeouts', () => {
  const schedule = scheduleWith(logBytes);
  schedule.restart();
  assert.equal(schedule.isDue(raftAt(0), machineOf()), false);
  schedule.postpone(raftAt(40));
  assert.equal(schedule.isDue(raftAt(40), machineOf()), true);
  assertDueFrom(40 + pauseMs, (nowMs) => !schedule.isPostponed(raftAt(nowMs)));
});

test('under steady writes, each snapshot waits for as long a log as the first did', () => {
  const stepBytes = logBytes / 32;
  const schedule = scheduleWith(stepBytes);
  const dueSteps: number[] = [];
  for (let step = 1; step <= 100; step += 1) {
    if (schedule.isDue(raftAt(step * pauseMs), machineOf())) {
      dueSteps.push(step);
      schedule.restart();
    }
    grow(schedule, stepBytes);
  }
  assert.deepEqual(dueSteps, [32, 64, 96]);
});
