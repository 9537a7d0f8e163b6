/**
 * A follower that returns with less than it had acknowledged, because its disk lied or its last record was damaged.
 * Raft assumes that this never happens (3.8), so in Figure 3.1 matchIndex only rises, and such a follower would never
 * get those entries again. The repair restores its copy. It cannot save an entry that too few others hold.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { AppendEntriesReply } from '../messages.js';
import type { Progress } from '../progress.js';
import type { Leadership, RaftState } from '../state.js';
import { beforeLog } from '../types.js';
import { startRound } from './read-index.js';

/**
 * True when a rejection shows that the peer lacks an entry up to matchIndex. A delayed one from before the
 * acknowledgement says the same, so it must answer a round that began after the acknowledgement arrived. Every
 * heartbeat repeats the consistency check, so that proof comes in an idle cluster too.
 */
export function hasLostEntries(
  { matchIndex, matchRound }: Progress,
  { rejection, round }: AppendEntriesReply,
): boolean {
  if (!rejection || round <= matchRound) return false;
  const { prevLogIndex, conflictTerm, conflictIndex } = rejection;
  const lackedIndex = conflictTerm === null ? conflictIndex : prevLogIndex;
  return lackedIndex <= matchIndex;
}

/**
 * Makes the leader know as little of the peer's log as after an election, so that the rejection is handled like any
 * other. commitIndex stays. A new round begins, since acknowledgements of the lost entries may still be on the way.
 */
export function forgetMatchIndex(
  state: RaftState,
  { rounds }: Leadership,
  progress: Progress,
  { from: follower }: AppendEntriesReply,
): void {
  const reason = { type: 'acknowledgedBefore', matchIndex: progress.matchIndex } as const;
  state.events.push({ type: 'followerLostEntries', term: state.currentTerm, follower, reason });
  progress.matchIndex = beforeLog;
  startRound(state);
  progress.firstRound = rounds.latest;
}
