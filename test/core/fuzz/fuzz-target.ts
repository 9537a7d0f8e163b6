/** The interface of a fuzz target. A target only generates commands; fuzz-runner.ts runs them. */

import { type ByteString, printable } from '../../../src/core/base/index.ts';

/** The name of a command and its arguments. */
export type Words = readonly ByteString[];

export interface FuzzTarget {
  /** The name that `--target` selects. */
  readonly name: string;
  /**
   * Returns the commands of one case, which starts on an empty state machine. They depend only on
   * the seed.
   */
  draw(seed: number): readonly Words[];
  /** Returns a reduced step limit for the scripts of a case, so that infinite loops stop sooner. */
  scriptStepsMax?(seed: number): number;
}

const shownWordsMax = 24;
const shownBytesMax = 1200;

/** Returns a command as a line of limited length. */
export function describeWords(words: Words): string {
  const shown = words.slice(0, shownWordsMax).map((word) => {
    const text = JSON.stringify(printable(word.replaceAll('\n', ' '), shownBytesMax));
    return word.length > shownBytesMax ? `${text} (${word.length} bytes)` : text;
  });
  return shown.join(' ') + (words.length > shownWordsMax ? ` ... (${words.length} words)` : '');
}
