import type { Challenge } from '../../harness/index.ts';
import type { Attempts } from '../attempts.ts';
import { toChallengeLink } from './challenge-link.ts';
import { keptValue } from './use-kept.ts';

/** Returns the link to where the player has left `challenge` in this tab, or else to its start. */
export function resumingLink(challenge: Challenge): string {
  return toChallengeLink({ challenge, steps: keptValue<Attempts>(challenge.name)?.steps ?? [] });
}
