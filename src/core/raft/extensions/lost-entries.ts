/**
 * Repairs a follower that lost acknowledged entries, because its disk ignored an fsync or its last record was
 * corrupted. Raft assumes this never happens (3.8): matchIndex only rises, so the entries would never be resent. The
 * repair restores the follower's copy, but cannot save an entry that too few other nodes hold.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { AppendEntriesReply } from '../messages.ts';
import type { Progress } from '../progress.ts';
import type { Leadership, RaftState } from '../state.ts';
import { beforeLog } from '../types.ts';
import { startRound } from './read-index.ts';

/**
 * True when a rejection proves that the peer lacks an entry it has acknowledged. To rule out a delayed rejection, it
 * must belong to a heartbeat round that began after the acknowledgement arrived. Every heartbeat repeats the
 * consistency check, so the loss is detected in an idle cluster too.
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
 * Resets the peer's matchIndex to 0, as after an election, so that its rejection is handled normally. commitIndex is
 * unchanged. Starts a new heartbeat round, so that in-flight acknowledgements of the lost entries are ignored.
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
