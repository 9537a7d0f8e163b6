/**
 * Splits a verb line into words and quotes them again, as a shell does. Unlike in a shell, and in
 * the Redis commands of core/base/split-words.ts, a backslash is an ordinary character: Windows paths have them.
 */

import { LetoError } from '../../base/index.js';

const quotedPart = /'[^']*'|"[^"]*"/g;
const wordPattern = /(?:'[^']*'|"[^"]*"|\S)+/g;

/**
 * Splits a line into words. An unpaired quote inside a word is literal, as in `record bob's.jsonl`.
 * @throws {LetoError} LETO_BAD_OPTION when a word begins with a quote that is not closed
 */
export function splitVerbLine(line: string): string[] {
  return (line.match(wordPattern) ?? []).map((word) => {
    if (/^(['"])(?!.*\1)/s.test(word)) {
      throw new LetoError('LETO_BAD_OPTION', `a quote is not closed; add ${word[0]} at its end`);
    }
    return word.replace(quotedPart, (part) => part.slice(1, -1));
  });
}

/** Returns text that both a POSIX shell and `splitVerbLine` read as this one word. */
export function quoteWord(word: string): string {
  if (/^[\p{L}\p{N}_@%+=:,./-]+$/u.test(word)) return word;
  return `'${word.replaceAll("'", `'"'"'`)}'`;
}
