/**
 * Lets a leader whose disk hangs find out which voters could replace it. A voter answers a ping only if its own disk works.
 * Pings also travel through the other voters, because the leader could not tell a dead voter from one behind a cut
 * otherwise. Not in the dissertation, and safety does not depend on it.
 */

import type { Ping, PingReply } from '../messages.js';
import { send } from '../outbox.js';
import type { RaftState } from '../state.js';
import { hungWriteMs } from './health.js';

/** Pings each of the other voters, both directly and through each of the rest. */
export function pingVoters(state: RaftState): void {
  const { id: from, currentTerm: term, configuration } = state;
  const peers = configuration.voters.filter((voter) => voter !== from);
  for (const to of peers) {
    for (const target of peers) send(state, { type: 'Ping', from, to, term, target });
  }
}

/** An idle target does not know whether its disk works, so it makes a test write, and answers the next ping. */
export function handlePing(state: RaftState, { from: sender, target }: Ping): void {
  const { id: from, currentTerm: term, durable } = state;
  if (target !== from) send(state, { type: 'Ping', from, to: target, term, target });
  else if (hasJustWritten(state))
    send(state, { type: 'PingReply', from, to: sender, term, target });
  else if (!durable.writing) durable.isTestDue = true;
}

/** True when a write that did not hang has completed within the time of two pings, which are an election timeout apart. */
function hasJustWritten({ durable, nowMs, options }: RaftState): boolean {
  const isRecent = nowMs - durable.writtenAtMs < 2 * options.electionTimeoutMsMax;
  return isRecent && durable.lastWaitedMs < hungWriteMs(options);
}

/** A follower forwards the target's reply to its leader, which notes the time. */
export function handlePingReply(state: RaftState, { from: sender, target }: PingReply): void {
  const { id: from, currentTerm: term, leaderId, leadership, durable, nowMs } = state;
  if (leadership) durable.writing?.stall?.pingRepliedAtMs.set(target, nowMs);
  else if (leaderId !== null && sender === target)
    send(state, { type: 'PingReply', from, to: leaderId, term, target });
}
