/** Ranges of sorted sets by rank, by score or by member, as ZRANGE and its relatives read them. */

import type { ByteString } from '../../base/index.ts';
import { toDouble } from '../numbers/doubles.ts';
import { refuseCommand } from '../replies/refusal.ts';
import type { RuleSet } from '../rule-sets.ts';
import type { Scored, SortedSet } from '../values/sorted-set.ts';
import { numberOf } from './arguments.ts';

export type RangeKind = 'rank' | 'score' | 'member';

/** Resolves a range to the ranks [from, to) in a sorted set. The range is empty unless from < to. */
export type Range = (set: SortedSet) => { readonly from: number; readonly to: number };

/** Parses a range from its lower and upper bounds. */
export function rangeOf(kind: RangeKind, rules: RuleSet, min = '', max = ''): Range {
  if (kind === 'rank') return ranksOf(min, max);
  const borderOf = kind === 'score' ? scoreBorderOf : memberBorderOf;
  const isBefore = borderOf(min, false, rules);
  const isWithin = borderOf(max, true, rules);
  return (set) => ({ from: set.countBefore(isBefore), to: set.countBefore(isWithin) });
}

/** Parses an inclusive range of ranks, as in `ZRANGE key 0 -1` or LRANGE. Negative ranks count from the end. */
export function ranksOf(first = '', last = '') {
  const start = numberOf(first);
  const end = numberOf(last);
  return ({ size }: { readonly size: number }) => ({
    from: Math.max(0, start < 0 ? size + start : start),
    to: Math.min(size, (end < 0 ? size + end : end) + 1),
  });
}

/**
 * Parses a score bound into a predicate that is true for the members below it. Members exactly at the bound count as
 * below an inclusive upper bound or an exclusive lower bound.
 */
function scoreBorderOf(
  text: ByteString,
  isUpper: boolean,
  rules: RuleSet,
): (entry: Scored) => boolean {
  const isExclusive = text.startsWith('(');
  const score = toDouble(isExclusive ? text.slice(1) : text, rules);
  if (score === null) return refuseCommand('ERR min or max is not a float');
  return isExclusive === isUpper ? ({ value }) => value < score : ({ value }) => value <= score;
}

function memberBorderOf(text: ByteString, isUpper: boolean): (entry: Scored) => boolean {
  if (text === '-') return () => false;
  if (text === '+') return () => true;
  const member = text.slice(1);
  if (text.startsWith('(') === isUpper && /^[([]/.test(text)) return ({ key }) => key < member;
  if (/^[([]/.test(text)) return ({ key }) => key <= member;
  return refuseCommand('ERR min or max not valid string range item');
}

export const noLimit = { offset: 0, count: -1 };

/** Parses the values of `LIMIT offset count`. As in Redis, a missing value is reported before an invalid one. */
export function readLimit(next: () => ByteString): typeof noLimit {
  const offset = next();
  const count = next();
  return { offset: numberOf(offset), count: numberOf(count) };
}
