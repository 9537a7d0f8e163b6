/**
 * Lets a leader whose disk hangs tell a dead voter from one behind a cut, by pinging it through the followers that it
 * still reaches. Only the second kind can help to replace the leader. Not in the dissertation, and safety does not depend
 * on it.
 */

import type { Ping, PingReply } from '../messages.js';
import { send } from '../outbox.js';
import type { RaftState } from '../state.js';
import type { NodeId } from '../types.js';
import { peerHealthProblem } from './health.js';

/** Pings each voter that is out of touch with this leader, through each voter that is not. */
export function pingSilentVoters(state: RaftState): void {
  const { id: from, currentTerm: term, configuration } = state;
  const peers = configuration.voters.filter((voter) => voter !== from);
  const silent = peers.filter((peer) => peerHealthProblem(state, peer) === 'outOfTouch');
  for (const to of peers.filter((peer) => !silent.includes(peer))) {
    for (const target of silent) send(state, { type: 'Ping', from, to, term, target });
  }
}

/** Answers a Ping that is meant for this node, and forwards any other. */
export function handlePing(state: RaftState, { from: sender, target }: Ping): void {
  const { id: from, currentTerm: term } = state;
  if (target === from) send(state, { type: 'PingReply', from, to: sender, term, target });
  else send(state, { type: 'Ping', from, to: target, term, target });
}

/** A follower forwards the target's reply to its leader, which notes the time. */
export function handlePingReply(state: RaftState, { from: sender, target }: PingReply): void {
  const { id: from, currentTerm: term, leaderId, leadership, durable, nowMs } = state;
  if (leadership) durable.writing?.stall?.pingRepliedAtMs.set(target, nowMs);
  else if (leaderId !== null && sender === target)
    send(state, { type: 'PingReply', from, to: leaderId, term, target });
}

/** True when the voter has answered one of this leader's last two pings, which are an election timeout apart. */
export function answersPings({ durable, nowMs, options }: RaftState, voter: NodeId): boolean {
  const repliedAtMs = durable.writing?.stall?.pingRepliedAtMs.get(voter) ?? -Infinity;
  return nowMs - repliedAtMs < 2 * options.electionTimeoutMsMax;
}
