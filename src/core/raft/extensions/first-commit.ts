/**
 * Speeds up the start of a new cluster. Followers would learn of the first commit only with the next heartbeat, so the
 * initial leader (option `campaignsFirst`) sends that heartbeat early.
 */

import type { RaftState } from '../state.ts';
import { hasCommittedInCurrentTerm, startRound } from './read-index.ts';

export function maybeAnnounceFirstCommit(state: RaftState): void {
  const { leadership, options, currentTerm, commitIndex } = state;
  if (leadership?.rounds.latest !== 1 || currentTerm !== 1 || !options.campaignsFirst) return;
  // Announce the commit index only once every follower's log reaches it: a follower cannot commit entries it lacks.
  const isHeldByAll = [...leadership.progress.values()].every(
    (peer) => peer.matchIndex >= commitIndex,
  );
  if (isHeldByAll && hasCommittedInCurrentTerm(state)) startRound(state);
}
