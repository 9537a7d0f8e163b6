/** What the fuzzer tries. A target only draws commands; fuzz-judge.ts runs them. */

import { type ByteString, printable } from '../../../src/core/base/index.js';

/** The name of a command and its arguments. */
export type Words = readonly ByteString[];

export interface FuzzTarget {
  /** What `--target` calls it. */
  readonly name: string;
  /** Returns the commands of one case, which begins on an empty state machine. The seed alone decides them. */
  draw(seed: number): readonly Words[];
  /** Returns a lower limit of steps for the scripts of a case, so that endless ones end sooner. */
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
