/** LCS, which returns the longest common subsequence of two strings, its length, or the matching ranges. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  errorReply,
  integerReply,
  type Reply,
} from '../../../base/index.ts';
import { type Args, notAnInteger, numberOf, readOptions } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec, twoKeys } from '../../command-spec/command.ts';
import { bytesPerVisit, sizeOf } from '../../costs/element-estimates.ts';
import { readTexts } from '../../costs/size-estimates.ts';
import { limitReply, refuseCommand } from '../../replies/refusal.ts';
import { fieldsReply } from '../../replies/reply-forms.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import { textOf } from '../../values/chunked-string.ts';

/** The limit on the product of the two string lengths, which determines the time and memory that LCS needs. */
export const cellsMax = 4 * 1024 * 1024;
/** LCS is charged one visit (the unit of command cost) per this many byte comparisons. */
const cellsPerVisit = 128;

/** Estimates the running time of LCS. Returns 0 for strings so long that LCS refuses to compare them. */
function comparedCells(store: Store, [one = '', other = '']: Args): number {
  const cells = sizeOf(store.value(one)) * sizeOf(store.value(other)) * bytesPerVisit ** 2;
  return cells > cellsMax ? 0 : cells / cellsPerVisit;
}

const tooLong = limitReply(
  'ERR Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len',
);
const notStrings = errorReply('ERR The specified keys must contain string values');

/** A substring common to both strings, as an inclusive range of positions in each. */
interface Match {
  readonly a: readonly [first: number, last: number];
  readonly b: readonly [first: number, last: number];
}

function readLcs(words: Args, rules: RuleSet) {
  const options = readOptions(words, {
    len: true,
    idx: true,
    withmatchlen: true,
    minmatchlen: (next) => {
      const digits = next();
      // Earlier rule sets accept leading zeros.
      if (!rules.repliesAs72 && /^-?[0-9]{1,15}$/.test(digits)) return Number(digits);
      return rules.readsNumbersAsC ? numberOf(digits) : refuseCommand(notAnInteger);
    },
  });
  if (options.len && options.idx)
    refuseCommand('ERR If you want both the length and indexes, please just use IDX.');
  return options;
}

type LcsOptions = ReturnType<typeof readLcs>;

/** Returns the dynamic programming table in row-major order: the LCS length for every pair of prefixes. */
function prefixLengths(a: ByteString, b: ByteString): Uint32Array {
  const width = b.length + 1;
  const lengths = new Uint32Array((a.length + 1) * width);
  for (let i = 1; i <= a.length; i += 1) {
    const char = a.charCodeAt(i - 1);
    for (let j = 1; j <= b.length; j += 1) {
      const at = i * width + j;
      lengths[at] =
        char === b.charCodeAt(j - 1)
          ? (lengths[at - width - 1] as number) + 1
          : Math.max(lengths[at - width] as number, lengths[at - 1] as number);
    }
  }
  return lengths;
}

/** Backtracks through the table, and returns the matching ranges from last to first, as Redis does. */
function matchesIn(a: ByteString, b: ByteString, lengths: Uint32Array): Match[] {
  const width = b.length + 1;
  const matches: Match[] = [];
  let [i, j] = [a.length, b.length];
  while (i > 0 && j > 0) {
    const [lastA, lastB] = [i - 1, j - 1];
    while (i > 0 && j > 0 && a[i - 1] === b[j - 1]) {
      i -= 1;
      j -= 1;
    }
    if (i <= lastA) matches.push({ a: [i, lastA], b: [j, lastB] });
    else if ((lengths[(i - 1) * width + j] as number) > (lengths[i * width + j - 1] as number))
      i -= 1;
    else j -= 1;
  }
  return matches;
}

function describeMatches(matches: readonly Match[], length: number, options: LcsOptions): Reply {
  const range = ([first, last]: Match['a']) =>
    arrayReply([integerReply(first), integerReply(last)]);
  const lengthOf = ({ a: [first, last] }: Match) => last - first + 1;
  const described = matches
    .filter((match) => lengthOf(match) >= (options.minmatchlen ?? 0))
    .map((match) => {
      const ranges = [range(match.a), range(match.b)];
      return arrayReply(options.withmatchlen ? [...ranges, integerReply(lengthOf(match))] : ranges);
    });
  return fieldsReply({ matches: arrayReply(described), len: length });
}

export const lcsCommand: CommandSpec = {
  ...basesOf('string').read,
  name: 'lcs',
  since: '7.0.0',
  arity: -3,
  keys: twoKeys,
  summary:
    'Compares two strings, and returns their longest common subsequence, its length or its positions.',
  cost: {
    elements: comparedCells,
    sizes: [readTexts],
    inScripts: ['thorough', 'estimated'],
    scriptSteps: (_store, _args, usualSteps) => usualSteps ** 2,
  },
  run: (store, [one = '', other = '', ...words]) => {
    const [a, b] = [textOf(store.value(one) ?? ''), textOf(store.value(other) ?? '')];
    const areStrings = a !== undefined && b !== undefined;
    // Redis reports a key of the wrong type before a wrong option.
    if (!areStrings && store.owner.rules.repliesAs72) return notStrings;
    const options = readLcs(words, store.owner.rules);
    if (!areStrings) return notStrings;
    if ((a.length + 1) * (b.length + 1) > cellsMax) return tooLong;
    const lengths = prefixLengths(a, b);
    const length = lengths.at(-1) as number;
    if (options.len) return integerReply(length);
    const matches = matchesIn(a, b, lengths);
    if (options.idx) return describeMatches(matches, length, options);
    return bulkReply(
      matches
        .toReversed()
        .map(({ a: [first, last] }) => a.slice(first, last + 1))
        .join(''),
    );
  },
};
