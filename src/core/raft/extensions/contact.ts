/**
 * Tracks when a leader last heard from each peer and from a majority. Used by CheckQuorum (6.2) and to ignore
 * disruptive candidates (4.2.3). Leases do not use it; they rely only on heartbeat rounds (6.4.1).
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { AppendEntriesReply } from '../messages.ts';
import type { Progress } from '../progress.ts';
import { reachedByMajority } from '../quorum.ts';
import type { Leadership, RaftState, Rounds } from '../state.ts';

/**
 * Updates a peer's last contact time. A reply to a new heartbeat round proves contact as of that round's start. A reply
 * that only acknowledges more entries counts too, because on a slow link the next heartbeat may be queued behind a
 * large backlog while the peer is making progress.
 */
export function recordContact(
  state: RaftState,
  { rounds }: Leadership,
  progress: Progress,
  { round, matchIndex }: AppendEntriesReply,
): void {
  if (round > progress.ackedRound) {
    progress.contactAtMs = Math.max(progress.contactAtMs, startOf(rounds, round));
  } else if (matchIndex > progress.matchIndex) {
    progress.contactAtMs = state.nowMs;
  }
}

/** Counts an acknowledgement of new snapshot chunks as contact with the peer. */
export function recordChunkContact({ nowMs }: RaftState, progress: Progress): void {
  progress.contactAtMs = nowMs;
}

/**
 * Returns when a heartbeat round (one numbered heartbeat to all peers) began. Of the rounds that a majority has
 * answered, only the latest one's start time is kept, and it is returned for the earlier ones too.
 */
function startOf({ unconfirmed, confirmedStartMs }: Rounds, round: number): number {
  return unconfirmed.find(({ number }) => number === round)?.startMs ?? confirmedStartMs;
}

/**
 * Returns when this leader last heard from a majority, counting itself, or Infinity if it alone is a majority. The
 * result may be in the future: while a slow command runs, a peer counts as heard from until its `excusedUntilMs`.
 */
export function majorityContactMs(state: Readonly<RaftState>, leadership: Leadership): number {
  return reachedByMajority(
    state.configuration.voters.map((voter) => {
      if (voter === state.id) return Number.POSITIVE_INFINITY;
      const progress = leadership.progress.get(voter);
      if (!progress) return Number.NEGATIVE_INFINITY;
      return Math.max(progress.contactAtMs, progress.excusedUntilMs);
    }),
  );
}

/** Returns when this node last heard from a leader or, if it is the leader, from a majority. */
export function leaderHeardAtMs(state: Readonly<RaftState>): number {
  const { leadership } = state;
  return leadership ? majorityContactMs(state, leadership) : state.leaderHeardAtMs;
}
