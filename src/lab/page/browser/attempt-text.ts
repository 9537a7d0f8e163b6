/** The words for an attempt at a challenge. */

import { type ChallengeAttempt, labLeaderOf, stepSentences } from '../../harness/index.js';

/** The first is about the position at which the player takes over, and the others about their steps. */
export function attemptSentences({ records, start }: ChallengeAttempt): string[] {
  const own = records.slice(start);
  const leader = own[0] && labLeaderOf(own[0].after);
  const opening = leader ? `${leader.id} leads term ${leader.currentTerm}.` : 'Nobody leads yet.';
  return [`${opening} Time stands still.`, ...stepSentences(own).slice(1)];
}

export function stepCountText(count: number): string {
  return count === 1 ? '1 step' : `${count} steps`;
}
