/** Encodes a Raft challenge and the player's moves so far as a URL fragment: `#challenge=name&v=1&steps=t1-d12V`. */

import { badOption, checkFormatVersion, shortened } from '../../../core/base/index.ts';
import { damagedLinkError, fieldsOfLink } from '../../../screens/picture/index.ts';
import {
  type Challenge,
  challenges,
  type LabStep,
  stepsAsText,
  stepsOfText,
} from '../../harness/index.ts';

const linkVersion = 1;

export interface ChallengePosition {
  readonly challenge: Challenge;
  readonly steps: readonly LabStep[];
}

export function toChallengeLink({ challenge, steps }: ChallengePosition): string {
  const taken = steps.length === 0 ? '' : `&v=${linkVersion}&steps=${stepsAsText(steps)}`;
  return `#challenge=${challenge.name}${taken}`;
}

/**
 * Parses a URL fragment into a challenge and the player's steps. Returns null if the fragment is empty.
 * @throws {LetoError} LETO_BAD_OPTION, LETO_DATA_FOREIGN
 */
export function fromChallengeLink(fragment: string): ChallengePosition | null {
  const fields = fieldsOfLink(fragment);
  if (fields.size === 0) return null;
  const version = Number(fields.get('v') ?? linkVersion) || 0;
  checkFormatVersion('it', version, linkVersion);
  const name = fields.get('challenge');
  if (!name || version !== linkVersion) throw damagedLinkError();
  const challenge = challenges.find((one) => one.name === name);
  if (!challenge) throw badOption(`there is no challenge "${shortened(name)}"`);
  return { challenge, steps: stepsOfText(fields.get('steps') ?? '') };
}
