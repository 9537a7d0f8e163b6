/**
 * The transitions that are common to all roles: entering a term, becoming a follower, and the
 * election timer (3.3, 3.4). Campaigns and how a leader is made are in election.ts.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { assert } from '../base/index.ts';
import { keepsElectionTimer } from './extensions/late-votes.ts';
import type { FollowerReason } from './reasons.ts';
import type { RaftState } from './state.ts';
import { emitElectionFailed } from './tally.ts';
import { beforeLog, type NodeId, noTerm, type Term } from './types.ts';

/** Enters a higher term, clearing the vote and discarding unsent messages of the old term. */
export function enterTerm(state: RaftState, term: Term): void {
  assert(term > state.currentTerm, 'a new term is not higher than the current one', term);
  state.currentTerm = term;
  state.votedFor = null;
  state.termVotes = null;
  state.outbox.length = 0;
  // A leader that warns of a slow command gets a grace period, which puts `leaderHeardAtMs` in the future
  // (long-turn.ts). The grace period ends with that leader's term.
  state.leaderHeardAtMs = Math.min(state.leaderHeardAtMs, state.nowMs);
  if (state.staging?.leaderId) state.staging = null;
}

/**
 * Becomes a follower in `term`, which may be the current one (3.3).
 * @param leaderId The leader of `term`. Null when it is not known yet.
 */
export function becomeFollower(
  state: RaftState,
  term: Term,
  leaderId: NodeId | null,
  reason: FollowerReason,
): void {
  const before = { role: state.role, leaderId: state.leaderId };
  if (before.role === 'leader') stepDown(state, reason);
  if (before.role === 'candidate' && reason.type !== 'leaderHeard') emitElectionFailed(state);
  if (term !== state.currentTerm) enterTerm(state, term);
  if (before.role !== 'follower' && !keepsElectionTimer(state, reason)) resetElectionTimer(state);
  state.role = 'follower';
  setLeader(state, leaderId);
  state.following =
    leaderId === null
      ? null
      : {
          matchIndex: beforeLog,
          matchIndexMin: beforeLog,
          round: 0,
          ackedIndex: beforeLog,
          replyIsDue: false,
          sinceMs: state.nowMs,
          diskTest: 0,
        };
  const isNews = leaderId !== null && leaderId !== before.leaderId;
  if (before.role !== 'follower' || isNews || reason.type === 'connectionLost') {
    state.events.push({ type: 'becameFollower', term, leader: leaderId, reason });
  }
}

/** Records who leads the current term. A known leader ends the wait for late votes. */
export function setLeader(state: RaftState, leaderId: NodeId | null): void {
  state.leaderId = leaderId;
  if (leaderId === null) return;
  state.termVotes = null;
  state.expectsLateVotes = false;
  state.delayedVoteCount = 0;
}

function stepDown(state: RaftState, reason: FollowerReason): void {
  const rounds = state.leadership?.rounds;
  const reads = [...(rounds?.unconfirmed ?? []).flatMap((round) => round.reads)];
  reads.push(...(rounds?.waitingReads ?? []));
  for (const read of reads) {
    // Fail only the reads of this node's own clients. Followers resend their ReadIndex requests to the new leader.
    if (read.from === state.id) state.readResults.push({ readId: read.readId, index: null });
  }
  state.leadership = null;
  state.chunkRequests.length = 0;
  state.events.push({ type: 'steppedDown', term: state.currentTerm, reason });
}

/**
 * Picks a random election timeout, so that split votes are rare and quickly resolved (3.4). Term 0 uses a shorter
 * range, because there is no leader yet to disrupt.
 * @param silenceMs Extra time to wait, because the leader warned that a slow command will delay its heartbeats.
 */
export function resetElectionTimer(state: RaftState, silenceMs = 0): void {
  const { electionTimeoutMsMin, electionTimeoutMsMax } = state.options;
  const [min, max] =
    state.currentTerm === noTerm
      ? [0, electionTimeoutMsMin]
      : [electionTimeoutMsMin, electionTimeoutMsMax];
  startElectionTimer(state, silenceMs + state.prng.between(min, max));
}

export function startElectionTimer(state: RaftState, timeoutMs: number): void {
  state.electionTimeoutMs = timeoutMs;
  state.electionDeadlineMs = state.nowMs + timeoutMs;
}
