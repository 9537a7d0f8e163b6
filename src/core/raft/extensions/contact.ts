/**
 * How recently a leader was in contact with each peer and with a majority. CheckQuorum (6.2) and the
 * protection of live leaders (4.2.3) rely on this; leases rely on answered rounds alone (6.4.1).
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { AppendEntriesReply } from '../messages.js';
import type { Progress } from '../progress.js';
import { reachedByMajority } from '../quorum.js';
import type { Leadership, RaftState, Rounds } from '../state.js';

/**
 * Records what a reply tells. An answer to a new round proves contact after that round began.
 * Behind a large log on a slow link the next round arrives late, so a reply that acknowledges more
 * entries of an answered round counts too: the peer is alive, and gets on.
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

/** Records that a peer has acknowledged further chunks of a snapshot, whatever its round is. */
export function recordChunkContact({ nowMs }: RaftState, progress: Progress): void {
  progress.contactAtMs = nowMs;
}

/** A round that is confirmed already is no news to a majority, so its exact start is not needed. */
function startOf({ unconfirmed, confirmedStartMs }: Rounds, round: number): number {
  return unconfirmed.find(({ number }) => number === round)?.startMs ?? confirmedStartMs;
}

/**
 * Returns the time until which a majority, this leader included, was in contact with it. A peer that is excused
 * counts until its excuse ends, which may be later than now. Infinity when the leader alone is a majority.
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

/**
 * Returns the time at which this node last heard from a leader. For the leader itself, its contact
 * with a majority counts.
 */
export function leaderHeardAtMs(state: Readonly<RaftState>): number {
  const { leadership } = state;
  return leadership ? majorityContactMs(state, leadership) : state.leaderHeardAtMs;
}
