/**
 * Followers learn of a commit with the leader's next message. In a new cluster that is a heartbeat, for which whoever
 * started the cluster would wait, so the node that `campaignsFirst` begins its second round early.
 */

import type { RaftState } from '../state.js';
import { hasCommittedInCurrentTerm, startRound } from './read-index.js';

export function maybeAnnounceFirstCommit(state: RaftState): void {
  const { leadership, options, currentTerm, commitIndex } = state;
  if (leadership?.rounds.latest !== 1 || currentTerm !== 1 || !options.campaignsFirst) return;
  // A follower commits only what it holds.
  const isHeldByAll = [...leadership.progress.values()].every(
    (peer) => peer.matchIndex >= commitIndex,
  );
  if (isHeldByAll && hasCommittedInCurrentTerm(state)) startRound(state);
}
