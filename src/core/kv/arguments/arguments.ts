/** Parsers for arguments that many commands share. On invalid input, each aborts the command with an error reply. */

import type { ByteString, Reply } from '../../base/index.js';
import { parseInt64 } from '../numbers/integers.js';
import { refuseCommand, refuseSyntax } from '../replies/refusal.js';

/** The arguments of a command, without its name. */
export type Args = readonly ByteString[];

const notAnInteger = 'ERR value is not an integer or out of range';
const notPositive = 'ERR value is out of range, must be positive';

export function integerOf(text: ByteString | undefined, error = notAnInteger): bigint {
  return parseInt64(text ?? '') ?? refuseCommand(error);
}

/** Parses a position or a count. Rounding beyond 2^53 is harmless, because no value is that long. */
export function numberOf(text: ByteString | undefined, error = notAnInteger): number {
  return Number(integerOf(text, error));
}

/** Parses a non-negative integer. Both negative numbers and non-integers are refused with `error`. */
export function countOf(text: ByteString | undefined, error = notPositive): number {
  const value = numberOf(text, error);
  return value < 0 ? refuseCommand(error) : value;
}

export function positiveOf(text: ByteString | undefined, error: string): number {
  return countOf(text, error) || refuseCommand(error);
}

/** Parses the optional count after the key, as in SPOP and ZPOPMIN. */
export function popCountOf([, count, ...rest]: Args): number | null {
  if (rest.length > 0) refuseSyntax();
  return count === undefined ? null : countOf(count);
}

/**
 * Parses one option. It consumes the following arguments one at a time with `next`, or all of them with `rest`. `false`
 * makes the option a syntax error.
 */
type OptionReader = false | ((next: () => ByteString, rest: () => ByteString[]) => void);

/** Parses a list of options. Each is a case-insensitive keyword, which may be followed by values. */
export function readOptions(words: Args, readers: Readonly<Record<string, OptionReader>>): void {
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

/** Turns an argument parser into a command's `check`, so that invalid arguments never reach the Raft log. */
export function checkBy(read: (args: Args) => unknown) {
  return (args: Args): Reply | null => {
    read(args);
    return null;
  };
}
