/** Parsers for arguments that many commands share. On invalid input, each aborts the command with an error reply. */

import type { ByteString, Reply } from '../../base/index.ts';
import { parseInt64 } from '../numbers/integers.ts';
import { refuseCommand, refuseSyntax } from '../replies/refusal.ts';
import { latestRuleSet, type RuleSet } from '../rule-sets.ts';

/** The arguments of a command, without its name. */
export type Args = readonly ByteString[];

export const notAnInteger = 'ERR value is not an integer or out of range';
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
 * Parses the value of one option. It consumes the following arguments one at a time with `next`, or all of them with
 * `rest`; `at` is the index of the first. `true` stands for a flag, and `false` for an option that is not allowed.
 */
type OptionReader =
  boolean | ((next: () => ByteString, rest: () => ByteString[], at: number) => unknown);
export type OptionReaders = Readonly<Record<string, OptionReader>>;

type ValueOf<Reader> = Reader extends (...args: never) => infer Value ? Value : Reader & true;
type OptionValues<Readers> = { [Word in keyof Readers]?: ValueOf<Readers[Word]> };

/**
 * Parses options that start with a case-insensitive keyword, and returns the last value of each by its keyword.
 * `refuse` is called for an option that is unknown or incomplete.
 */
export function readOptions<R extends OptionReaders>(
  words: Args,
  readers: R,
  refuse: (keyword: ByteString) => never = refuseSyntax,
): OptionValues<R> {
  const values: Record<string, unknown> = {};
  let at = 0;
  let keyword = '';
  const next = () => {
    at += 1;
    return words[at - 1] ?? refuse(keyword);
  };
  const rest = () => {
    const left = words.slice(at);
    at = words.length;
    return left;
  };
  while (at < words.length) {
    keyword = next();
    const word = keyword.toLowerCase();
    const reader = Object.hasOwn(readers, word) && readers[word];
    if (!reader) refuse(keyword);
    values[word] = reader === true || reader(next, rest, at);
  }
  return values as OptionValues<R>;
}

/** Turns an argument parser into a command's `check`, so that invalid arguments never reach the Raft log. */
export function checkBy(read: (args: Args, rules: RuleSet) => unknown) {
  return (args: Args, rules = latestRuleSet): Reply | null => {
    read(args, rules);
    return null;
  };
}
