/**
 * Splits a line such as `kill n1` into words, and quotes words, as a shell does. Because of Windows paths, a backslash
 * is an ordinary character here, unlike in a shell or a Redis command (core/base/split-words.ts).
 */

import { badOption } from '../../base/index.ts';

const quotedPart = /'[^']*'|"[^"]*"/g;
const wordPattern = /(?:'[^']*'|"[^"]*"|\S)+/g;

/**
 * Splits a line into words. An unpaired quote inside a word is literal, as in `record bob's.jsonl`.
 * @throws {LetoError} LETO_BAD_OPTION when a word begins with a quote that is not closed
 */
export function splitVerbLine(line: string): string[] {
  return (line.match(wordPattern) ?? []).map((word) => {
    if (/^(['"])(?!.*\1)/s.test(word)) {
      throw badOption(`a quote is not closed; add ${word[0]} at its end`);
    }
    return word.replace(quotedPart, (part) => part.slice(1, -1));
  });
}

/** Returns text that both a POSIX shell and `splitVerbLine` read as this one word. */
export function quoteWord(word: string): string {
  if (/^[\p{L}\p{N}_@%+=:,./-]+$/u.test(word)) return word;
  return `'${word.replaceAll("'", `'"'"'`)}'`;
}
