/** Crosses every numeric argument in the tables of spellings/ with many ways to write a number. */

import { findCommand } from '../../../src/core/kv/index.ts';
import { type Line, lineOf, readTable } from './call-tables.ts';
import type { Answer } from './recordings.ts';

type Words = readonly string[];

export const dataTable = 'kv/spellings/data.txt';
export const serverTable = 'kv/spellings/server.txt';
export const spellingsRecorder = 'redis/spellings';

const list = (text: string) => text.trim().split(/\s+/);

const padded = list('00 01 010 -0 -00 -01');
const withNul = ['\0', '1\0', '1\0x', '\x001', '-\0', '+\0'];
const infinities = list('inf +INF -inf Infinity -infinity');
const largeIntegers = list(`
  2147483647 2147483648 -2147483649 4294967296 9007199254740993
  9223372036854775807 -9223372036854775807 -9223372036854775808`);
const largeDoubles = list(`
  1e16 1e22 1e308 0x1p1023 9223372036854775808 18446744073709551615 18446744073709551616`);
const beyondDoubles = list(`
  5e-324 1e-400 -1e-400 1e-4940 1e-4951 1e-99999999999 1e309 -1e309 1e4932 1.2e4932 1e99999999999
  0x1p-1075 0x1.8p-1075 0x1p-16445 0x1p-16446 0x1p-99999999999 0x1p1024 0x1p16383 0x1p16384 0x1p99999999999
  ${'1'.repeat(400)}`);
const longest = [5119, 5120].map((length) => '1'.padStart(length, '0'));

const spellings = [
  ...[padded, withNul, infinities, largeIntegers, largeDoubles, beyondDoubles, longest].flat(),
  ...['', ' ', ' 1', '1 ', '\t\n\v\f\r1', '1\n', ' +1', ' -1', ' -0', '+ 1', '\xa01', ' inf'],
  ...[21, 125, 126, 127, 128].map((length) => '1'.padStart(length, '0')),
  ...list(`
    0 1 2 -1 +0 +1 +01 --1 +-1 + - 1x 1,5 1_0 0b1 0o1 1f 1k 1-1 infinit nan -NaN nan(1)
    1. 1.0 .5 1.5 -.5 . 1.. -0.0 -0.0001 -0.001 1e0 1E1 1e+1 15e-1 1.e1 1e 1e+ e1 1e15 1e0000001 0e999999
    0x1 0XA -0x1 +0x1 0x 0x1.8 0x.8 0x1. 0x. 0x1p1 0x3P-1 0x1p 0x0p99999 0x0e -0x0
    0x1.00000000000008p0 0x1.000000000000081p0 0x1p-1074
    -9223372036854775809 -18446744073709551615 -18446744073709551616`),
];

/** The calls and spellings that are not compared. docs/reference/compatibility.md describes these differences. */
const differences: readonly (readonly [calls: RegExp, spellings: Words])[] = [
  // A node refuses these, because they exceed one of our limits, or overflow in Redis.
  [/^(p?setex|p?expire |getex k .x |set k v .x |[sg]etbit k \?|bitfield.* u8 )/, largeIntegers],
  [/^(.rand|config|lset)/, largeIntegers],
  [/^b[lrz].*(\?$|pop \?)/, beyondDoubles],
  [/^bitfield.* [iu]\?/, withNul],
  [/^config/, ['-1']],
  [/^xclaim .* retrycount/, ['9007199254740993', '9223372036854775807']],
  // Redis fails to allocate room for so many entries.
  [/^xautoclaim .* count/, ['9007199254740993']],
  // An error quotes an argument without its control characters, and shortens a long one.
  [/^xclaim k g ann 0 (1-)?\?/, [...withNul, ...longest]],
];

interface SpellingCase {
  readonly call: string;
  readonly words: Words;
  readonly setup: () => Words[];
  /** The commands that show the call's effect, unless it is refused. Null if the call only reads. */
  readonly checks: readonly Words[] | null;
  /** Whether the case before starts from the same data. */
  readonly sharesSetup: boolean;
}

const reset = ['select 0', 'flushall', 'function flush'].map(lineOf);

export function spellingCases(table: string): SpellingCase[] {
  return readTable(table).flatMap(({ given, checks, calls }) => {
    const isStored = given.some(({ text }) => text.includes('?'));
    return calls.flatMap((line) => {
      const skipped = differences.flatMap(([calls, some]) => (calls.test(line.text) ? some : []));
      const isRead = findCommand(line.words[0] ?? '')?.kind === 'read';
      return spellings
        .filter((spelling) => !skipped.includes(spelling))
        .map((spelling, at) => {
          const fill = ({ words }: Line) => words.map((word) => word.replace('?', spelling));
          return {
            call: `${line.text} with ${JSON.stringify(spelling)}`,
            words: fill(line),
            setup: () => [...reset, ...given].map(fill),
            checks: isRead ? null : checks.map(({ words }) => words),
            sharesSetup: at > 0 && !isStored,
          };
        });
    });
  });
}

/** Joins the replies of a case. */
export function dataAnswer({ call }: SpellingCase, replies: readonly string[]): Answer {
  return { call, answer: replies[0]?.startsWith('-') ? replies[0] : replies.join('') };
}

/** Sends the calls of the server's table with `ask`, which returns the bytes of the reply. */
export async function serverAnswers(ask: (words: Words) => Promise<string>): Promise<Answer[]> {
  const answers: Answer[] = [];
  for (const { call, words } of spellingCases(serverTable)) {
    const sent = await ask(words);
    answers.push({ call, answer: sent.startsWith('-') ? sent : 'accepted' });
  }
  return answers;
}
