/** Generates random commands for the differential test, with arguments that are usually valid. */

import { fc } from '../../helpers/fast-check.ts';

type Word = fc.Arbitrary<string>;

/** A command's name and arguments. */
export type Call = readonly string[];

/**
 * Uses few key names, so that commands hit the same keys. Occasionally picks a key of another type.
 */
export const keyOf = (type: string): Word =>
  fc.oneof(
    { weight: 20, arbitrary: fc.constantFrom(`${type}1`, `${type}2`, `${type}3`) },
    { weight: 1, arbitrary: fc.constantFrom('hash1', 'list1', 'set1', 'zset1', 'string1') },
  );
export const key = {
  hash: keyOf('hash'),
  list: keyOf('list'),
  set: keyOf('set'),
  zset: keyOf('zset'),
  string: keyOf('string'),
};

const long = 'x'.repeat(70);
export const member = fc.oneof(
  { weight: 6, arbitrary: fc.constantFrom('a', 'b', 'c', 'd', 'ab', '1', '2', '10', '-3') },
  { weight: 1, arbitrary: fc.constantFrom('', '007', long, 'A', '\u00ff\r\n') },
);
export const integer = fc.oneof(
  { weight: 8, arbitrary: fc.integer({ min: -6, max: 6 }).map(String) },
  { weight: 1, arbitrary: fc.constantFrom('', 'x', '1.5', '9223372036854775807', '+1', ' 1') },
);
/** Lacks the huge number, which overflows in Redis 7.2 as an index of LSET or as a count of a stream's entries, and exceeds our RETRYCOUNT. */
export const smallInteger = integer.filter((digits) => digits.length < 10);
export const float = fc.oneof(
  { weight: 4, arbitrary: fc.integer({ min: -4, max: 4 }).map(String) },
  { weight: 4, arbitrary: fc.constantFrom('0.1', '1.5', '-2.25', '3e2', '1e20', '.5', '1e-5') },
  { weight: 1, arbitrary: fc.double({ noNaN: true, noDefaultInfinity: true }).map(String) },
  {
    weight: 1,
    arbitrary: fc.tuple(fc.integer(), fc.nat(12)).map(([digits, places]) => `${digits}e-${places}`),
  },
  { weight: 1, arbitrary: fc.constantFrom('inf', '-inf', 'nan', 'x', '', '-0', '1e400') },
);

/** Generates one of the words, sometimes in upper case. */
export function word(...words: readonly string[]): Word {
  return fc.constantFrom(...words, ...words.map((each) => each.toUpperCase()));
}

/** Generates an optional part of a command. */
export function maybe(...parts: readonly Word[]): fc.Arbitrary<string[]> {
  return fc.oneof(fc.constant<string[]>([]), fc.tuple(...parts));
}

export function some(part: Word, maxLength = 4): fc.Arbitrary<string[]> {
  return fc.array(part, { minLength: 1, maxLength });
}

type Part = Word | fc.Arbitrary<readonly string[]>;

/** Generates a command. A part may be one word or several. */
export function call(name: string, ...parts: readonly Part[]): fc.Arbitrary<Call> {
  return fc
    .tuple(...(parts as readonly fc.Arbitrary<string | readonly string[]>[]))
    .map((drawn) => [name, ...drawn.flat()]);
}

/** The arguments of a scan that returns everything in one call, because each server has cursors of its own. */
export const wholeScan = [
  word('0'),
  fc.tuple(word('count'), fc.constantFrom('1000', '', 'x')),
  maybe(word('match'), fc.constantFrom('*', 'a*', '?', '*1', '[^a]*')),
] as const;
