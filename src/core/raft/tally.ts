/**
 * Summarizes a campaign's votes for events and reports. The election itself is decided in quorum.ts.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { majority } from './quorum.ts';
import type { VoteTally } from './reasons.ts';
import type { RaftState } from './state.ts';

/** Counts the votes of this node's campaign, or the answers to its PreVote (3.4, 9.6). */
export function tallyOf({ configuration: { voters }, votes }: RaftState): VoteTally {
  return {
    granted: voters.filter((voter) => votes.get(voter) === true),
    refused: voters.filter((voter) => votes.get(voter) === false),
    silent: voters.filter((voter) => !votes.has(voter)),
    needed: majority(voters.length),
  };
}

/** Emits an `electionFailed` event with the final vote tally. */
export function emitElectionFailed(state: RaftState): void {
  const reason = { type: 'tooFewVotes', ...tallyOf(state) } as const;
  state.events.push({ type: 'electionFailed', term: state.currentTerm, reason });
}
