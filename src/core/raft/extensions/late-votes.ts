/**
 * Lets a campaign that has timed out still win its term, when slow disks have delayed the votes (slow-disk.ts). This is
 * as safe as a longer election timeout would have been. In the dissertation, such a campaign is over (3.4).
 */

import type { LongTurn, RequestVoteReply } from '../messages.ts';
import { isHardStateDurable, send } from '../outbox.ts';
import { countVotes } from '../quorum.ts';
import type { FollowerReason } from '../reasons.ts';
import type { RaftState } from '../state.ts';

/** A warning of late votes travels as a LongTurn of this duration, which extends no timeout. */
const lateVoteWarningMs = 0;

export function isLateVoteWarning({ forMs }: LongTurn): boolean {
  return forMs === lateVoteWarningMs;
}

/** Tells the other voters that a slow disk has delayed this node's vote. */
export function warnOfLateVotes(state: RaftState): void {
  const { id: from, currentTerm: term } = state;
  state.expectsLateVotes = true;
  for (const to of state.configuration.voters) {
    if (to !== from) send(state, { type: 'LongTurn', from, to, term, forMs: lateVoteWarningMs });
  }
}

export function handleLateVoteWarning(state: RaftState): void {
  state.expectsLateVotes = state.leaderId === null;
  maybeResumeCampaign(state);
}

/** True when this node must use PreVote even if that is off. Otherwise terms would pass faster than slow disks vote. */
export function mustUsePreVote(state: RaftState): boolean {
  return state.expectsLateVotes;
}

/**
 * True when a candidate that has lost keeps its election timer. After a delayed vote, that timer has a wider range
 * (`resumeElection`). With an ordinary one, a slow node could campaign in time to split the vote of every later term.
 */
export function keepsElectionTimer(state: RaftState, { type }: FollowerReason): boolean {
  return state.expectsLateVotes && state.role === 'candidate' && type === 'electionLost';
}

/** Starts to keep the votes of the term that this node has just begun, for as long as that term has no leader. */
export function keepTermVotes(state: RaftState): void {
  state.termVotes = new Map([[state.id, true]]);
}

/** Keeps a vote by the same rules as `handleRequestVoteReply`, which must be called next. */
export function recordTermVote(state: RaftState, message: RequestVoteReply): void {
  const { termVotes } = state;
  if (!termVotes || message.term !== state.currentTerm) return;
  if (termVotes.get(message.from) && !message.voteGranted) return;
  termVotes.set(message.from, message.voteGranted);
  if (state.expectsLateVotes) maybeResumeCampaign(state);
}

/**
 * Makes this node a candidate again if the votes of its term are a majority, so that `maybeFinishCampaign` elects it.
 * They replace `votes`, which by now may hold PreVotes: a node can grant those to several candidates.
 */
function maybeResumeCampaign(state: RaftState): void {
  const { termVotes, configuration, votes } = state;
  if (!termVotes || !isHardStateDurable(state)) return;
  if (countVotes(configuration.voters, termVotes) !== 'won') return;
  state.role = 'candidate';
  votes.clear();
  for (const [voter, isGranted] of termVotes) votes.set(voter, isGranted);
}
