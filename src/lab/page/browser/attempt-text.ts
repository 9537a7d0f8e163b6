/** The texts that describe a player's attempt at a challenge. */

import { type ChallengeAttempt, labLeaderOf, stepSentences } from '../../harness/index.js';

/** Returns one sentence for the starting position, followed by one for each of the player's steps. */
export function attemptSentences({ records, start }: ChallengeAttempt): string[] {
  const own = records.slice(start);
  const leader = own[0] && labLeaderOf(own[0].after);
  const opening = leader ? `${leader.id} leads term ${leader.currentTerm}.` : 'Nobody leads yet.';
  return [`${opening} Time stands still.`, ...stepSentences(own).slice(1)];
}

export function stepCountText(count: number): string {
  return count === 1 ? '1 step' : `${count} steps`;
}
