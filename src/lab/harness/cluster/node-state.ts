/** Updates the harness's copy of a node's state when the node has handled an input or is killed. */

import {
  type DoneBody,
  type LabAnswer,
  type LabDisk,
  type LabEntry,
  type LabInput,
  undeclaredVersion,
} from './protocol.ts';
import { bringsSnapshot } from './snapshots.ts';
import type { LabNodeState } from './state.ts';

/** The interval at which a leader gets `HeartbeatTimeout`. */
export const labHeartbeatMs = 50;

export const emptyLabDisk: LabDisk = { currentTerm: 0, votedFor: null, log: [] };

export function deadNode(id: string, disk: LabDisk): LabNodeState {
  return {
    id,
    protocolVersion: undeclaredVersion,
    wholeMessages: false,
    snapshot: disk.snapshot ?? null,
    hasTransferred: false,
    isRunning: false,
    role: 'follower',
    currentTerm: disk.currentTerm,
    votedFor: disk.votedFor,
    log: disk.log,
    commitIndex: 0,
    lastApplied: 0,
    leaderId: null,
    nextIndex: {},
    matchIndex: {},
    disk,
    electionTimerMs: null,
    timerDueMs: null,
  };
}

function diskAfter(
  { disk, snapshot: old }: LabNodeState,
  done: DoneBody,
  log: readonly LabEntry[],
): LabDisk {
  const { persist } = done;
  if (!persist) return disk;
  const custom = persist.includes('custom') ? (done.custom ?? null) : disk.custom;
  const snapshot = persist.includes('log') ? (done.snapshot ?? old) : disk.snapshot;
  return {
    currentTerm: persist.includes('currentTerm') ? done.currentTerm : disk.currentTerm,
    votedFor: persist.includes('votedFor') ? done.votedFor : disk.votedFor,
    log: persist.includes('log') ? log : disk.log,
    ...(custom !== undefined && { custom }),
    ...(snapshot && { snapshot }),
  };
}

/** `log` is the node's complete log after the answer. */
export function afterAnswer(
  before: LabNodeState,
  input: LabInput,
  { done, messages, wholeMessages = false }: LabAnswer,
  log: readonly LabEntry[],
  nowMs: number,
): LabNodeState {
  const { role, currentTerm, votedFor } = done;
  const starts = input.body.type === 'Init';
  return {
    id: before.id,
    protocolVersion: (starts ? done : before).protocolVersion ?? undeclaredVersion,
    wholeMessages: starts ? wholeMessages : before.wholeMessages,
    snapshot: done.snapshot ?? before.snapshot,
    hasTransferred:
      before.hasTransferred ||
      bringsSnapshot(input.body) ||
      messages.some(({ body }) => bringsSnapshot(body)),
    isRunning: true,
    role,
    currentTerm,
    votedFor,
    log,
    commitIndex: done.commitIndex,
    lastApplied: done.lastApplied,
    leaderId: role === 'leader' ? before.id : (done.leaderId ?? null),
    nextIndex: done.nextIndex ?? {},
    matchIndex: done.matchIndex ?? {},
    disk: diskAfter(before, done, log),
    electionTimerMs: done.electionTimerMs ?? before.electionTimerMs,
    timerDueMs: timerDue(before, input, done, nowMs),
  };
}

function timerDue(
  before: LabNodeState,
  { body }: LabInput,
  done: DoneBody,
  nowMs: number,
): number | null {
  const leads = done.role === 'leader';
  const hasFired = body.type === 'ElectionTimeout' || body.type === 'HeartbeatTimeout';
  const startsAnew = hasFired || leads !== (before.role === 'leader');
  if (leads) return startsAnew ? nowMs + labHeartbeatMs : before.timerDueMs;
  if (done.electionTimerMs !== undefined) return nowMs + done.electionTimerMs;
  if (!startsAnew) return before.timerDueMs;
  return before.electionTimerMs === null ? null : nowMs + before.electionTimerMs;
}
