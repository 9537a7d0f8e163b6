/**
 * Reproduces the nodes of release 0.5.0, so that its simulations (recipe version 6) replay identically. A candidate that
 * lost an election always drew a new timeout, even if a slow disk had widened the one that was running. And each
 * delayed vote widened the timeout only as much as the first.
 */

import { type RaftState, resetElectionTimer } from '../../core/raft/index.ts';
import { type Input, Replica } from '../../core/replica/index.ts';

export class Version6Replica extends Replica {
  override handle(input: Input): void {
    const { state } = this;
    const { role, currentTerm } = state;
    state.delayedVoteCount = 0;
    super.handle(input);
    const hasLost =
      role === 'candidate' && state.role === 'follower' && state.currentTerm === currentTerm;
    if (hasLost && state.expectsLateVotes) resetElectionTimer(state);
  }

  protected get state(): RaftState {
    return this.raftState as RaftState;
  }
}
