/** Checks values of Redis's parameter `notify-keyspace-events`, which has a letter for each class of event. */

import { badOption } from '../../base/index.ts';
import { shownWord } from '../values/shown-words.ts';

/** All letters, in the order of Redis's error message. K and E choose channels, and the others choose events. */
export const keyspaceEventLetters = 'Ag$lshzxeKEtmdn';

const example = 'as in Ex for expired keys, or KEA for all events';

export function hasOnlyEventLetters(text: string): boolean {
  return [...text].every((letter) => keyspaceEventLetters.includes(letter));
}

/**
 * Validates the start option; the empty string turns events off. Unlike CONFIG SET, it refuses letters that name only
 * channels or only events, because a subscriber would then wait in vain without any error.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkKeyspaceEvents(letters: string): string {
  const refuse = (advice: string) =>
    badOption(
      `--notify-keyspace-events is ${JSON.stringify(shownWord(letters))}; ${advice}, ${example}`,
    );
  if (letters === '') return letters;
  if (!hasOnlyEventLetters(letters)) throw refuse(`use only the letters ${keyspaceEventLetters}`);
  if (!/[KE]/.test(letters)) throw refuse('add K or E to choose the channels');
  if (!/[^KE]/.test(letters)) throw refuse('add a class of events');
  return letters;
}
