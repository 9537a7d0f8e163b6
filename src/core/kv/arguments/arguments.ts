/** Reads the arguments that many commands have in common. Each function refuses what is invalid. */

import type { ByteString, Reply } from '../../base/index.js';
import { parseInt64 } from '../numbers/integers.js';
import { refuseCommand, refuseSyntax } from '../replies/refusal.js';

const notAnInteger = 'ERR value is not an integer or out of range';
const notPositive = 'ERR value is out of range, must be positive';

export function integerOf(text: ByteString | undefined, error = notAnInteger): bigint {
  return parseInt64(text ?? '') ?? refuseCommand(error);
}

/**
 * Returns a position or a count. Those beyond the safe integers are rounded, which makes no difference,
 * since nothing is that long.
 */
export function numberOf(text: ByteString | undefined, error = notAnInteger): number {
  return Number(integerOf(text, error));
}

/** Returns a number that is not negative. `error` is also that for a text that is no integer. */
export function countOf(text: ByteString | undefined, error = notPositive): number {
  const value = numberOf(text, error);
  return value < 0 ? refuseCommand(error) : value;
}

/**
 * What reads an option: it takes the words that follow with `next`, or all of them with `rest`. False
 * forbids the option.
 */
type OptionReader = false | ((next: () => ByteString, rest: () => ByteString[]) => void);

/** Reads options, of which each is a word in any case that may be followed by its values. */
export function readOptions(
  words: readonly ByteString[],
  readers: Readonly<Record<string, OptionReader>>,
): void {
  let at = 0;
  const next = () => {
    at += 1;
    return words[at - 1] ?? refuseSyntax();
  };
  const rest = () => {
    const left = words.slice(at);
    at = words.length;
    return left;
  };
  while (at < words.length) {
    const word = next().toLowerCase();
    const reader = Object.hasOwn(readers, word) && readers[word];
    if (reader) reader(next, rest);
    else refuseSyntax();
  }
}

/**
 * Makes the check of a command from the function that reads its arguments, so that invalid ones are
 * refused before they are logged.
 */
export function checkBy(read: (args: readonly ByteString[]) => unknown) {
  return (args: readonly ByteString[]): Reply | null => {
    read(args);
    return null;
  };
}
