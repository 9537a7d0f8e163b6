/**
 * Lets a leader find out whether the members' disks work, which an idle cluster does not show. Each member writes its
 * term and vote again, so the log does not change. Not in the dissertation.
 */

import type { AppendEntries, AppendEntriesReply } from '../messages.ts';
import type { Progress } from '../progress.ts';
import type { FollowerState, Leadership, RaftState } from '../state.ts';
import type { NodeId } from '../types.ts';

/** Starts a test of this leader's disk and of its peers' disks. Call it right after starting a heartbeat round. */
export function startDiskTest(state: RaftState, { progress, rounds }: Leadership): void {
  state.durable.isTestDue = true;
  for (const peer of progress.values()) peer.diskTest = rounds.latest;
}

/** Schedules a write when the leader asks for a test that this follower has not begun yet. */
export function handleDiskTest(
  state: RaftState,
  following: FollowerState,
  { diskTest = 0 }: AppendEntries,
): void {
  if (diskTest <= following.diskTest) return;
  following.diskTest = diskTest;
  state.durable.isTestDue = true;
}

export function isTestingDisk({ durable }: Readonly<RaftState>): boolean {
  return durable.isTestDue || durable.writing?.isTest === true;
}

/** A peer passes once it answers the request without saying that it still writes. */
export function recordDiskTest(progress: Progress, reply: AppendEntriesReply): void {
  if (reply.round >= progress.diskTest && !reply.isTestingDisk) progress.diskTest = 0;
}

/** True on a leader until the member has completed the write of the latest test. */
export function awaitsDiskTest(state: Readonly<RaftState>, member: NodeId): boolean {
  if (member === state.id) return isTestingDisk(state);
  return state.leadership?.progress.get(member)?.diskTest !== 0;
}
