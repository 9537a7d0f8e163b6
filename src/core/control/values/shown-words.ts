/**
 * Decides whether an error may repeat a word that it refuses. A word in the wrong place may be a password, and errors go
 * into logs that the command line does not reach. So a word is shown only if it is plainly something else.
 */

import { didYouMean } from './did-you-mean.ts';
import { hiddenText } from './secrets.ts';

/** A word as short as `n7` or `-a`, or a number or an address with no more digits in a row than a port has. */
const harmlessForm = /^(?:.{0,3}|(?!.*\d{6})(?:localhost)?[\d .,:%+-]{0,21})$/;
/** The names under which other programs take a password. */
const passwordNames = 'pass(?:word|wd|phrase)?|requirepass|masterauth|auth|secret|token';
const passwordOption = new RegExp(`^(?:-a|-*(?:${passwordNames}))$`, 'i');
/** An option such as `--dry-run`, unless a password may have been joined to its name. */
const longOption = new RegExp(`^--(?!.*(?:${passwordNames})[^-])[a-z]+(?:-[a-z]+)*$`);

/**
 * Returns the word if it is harmless or resembles one of the `known` words, and otherwise `(hidden)`.
 * @example shownWord('leeder', ['leader']); // 'leeder'
 */
export function shownWord(word: string, known: readonly string[] = []): string {
  return harmlessForm.test(word) || didYouMean(word, known) !== '' ? word : hiddenText;
}

/**
 * Returns an unknown option without the value that may be joined to it.
 * @example shownOption('--password=sesame', known); // '--password', and '-a...' for -asesame
 */
export function shownOption(word: string, known: readonly string[]): string {
  const [name = ''] = word.split('=', 1);
  const isShown = longOption.test(name) || isPasswordName(name) || shownWord(name, known) === name;
  return isShown ? name : `${/^\p{Pd}{0,3}.?/u.exec(name)?.[0]}...`;
}

/** True for the name of an option or a setting with which another program takes a password, such as `-a`. */
export function isPasswordName(name: string): boolean {
  return passwordOption.test(name);
}
