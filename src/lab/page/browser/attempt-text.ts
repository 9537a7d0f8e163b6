/** The texts that describe a player's attempt at a challenge. */

import { type ChallengeAttempt, labLeaderOf, stepSentences } from '../../harness/index.js';

/** Narrates a challenge attempt: one sentence for the cluster's initial state, then one for each player step. */
export function attemptSentences({ records, start }: ChallengeAttempt): string[] {
  const own = records.slice(start);
  const leader = own[0] && labLeaderOf(own[0].after);
  const opening = leader ? `${leader.id} leads term ${leader.currentTerm}.` : 'Nobody leads yet.';
  return [`${opening} Time stands still.`, ...stepSentences(own).slice(1)];
}

export function stepCountText(count: number): string {
  return count === 1 ? '1 step' : `${count} steps`;
}
