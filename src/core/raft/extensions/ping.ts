/**
 * Lets a leader whose disk hangs find out which voters could replace it. A voter answers a ping only if its own disk works.
 * Followers repeat the ping to each other, because the leader could not tell a dead voter from one behind a cut
 * otherwise. Not in the dissertation, and safety does not depend on it.
 */

import type { Ping, PingReply } from '../messages.ts';
import { send } from '../outbox.ts';
import type { RaftState } from '../state.ts';
import { hungWriteMs } from './health.ts';

/** Pings all other voters except the leader. */
export function pingVoters(state: RaftState): void {
  const { id: from, currentTerm: term, configuration, leaderId } = state;
  for (const to of configuration.voters) {
    if (to !== from && to !== leaderId) send(state, { type: 'Ping', from, to, term });
  }
}

/** An idle voter does not know whether its disk works, so it makes a test write, and answers a later ping. */
export function handlePing(state: RaftState, { from: sender }: Ping): void {
  const { id: from, currentTerm: term, leaderId, durable } = state;
  if (sender === leaderId) pingVoters(state);
  if (hasJustWritten(state))
    send(state, { type: 'PingReply', from, to: sender, term, voter: from });
  else if (!durable.writing) durable.isTestDue = true;
}

/** True when a write that did not hang has completed within the time of two pings, which are an election timeout apart. */
function hasJustWritten({ durable, nowMs, options }: RaftState): boolean {
  const isRecent = nowMs - durable.writtenAtMs < 2 * options.electionTimeoutMsMax;
  return isRecent && durable.lastWaitedMs < hungWriteMs(options);
}

/** A follower forwards another voter's reply to its leader, which notes the time. */
export function handlePingReply(state: RaftState, { from: sender, voter }: PingReply): void {
  const { id: from, currentTerm: term, leaderId, leadership, durable, nowMs } = state;
  if (leadership) durable.writing?.stall?.pingRepliedAtMs.set(voter, nowMs);
  else if (leaderId !== null && sender === voter)
    send(state, { type: 'PingReply', from, to: leaderId, term, voter });
}
