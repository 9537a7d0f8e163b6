/**
 * Redis's patterns for keys: `*` matches any text, `?` any byte, `[a-c]` and `[^a-c]` a byte of a set, and
 * `\` makes the next byte literal.
 */

import type { ByteString } from '../../base/index.ts';
import { refuseAtLimit } from '../replies/refusal.ts';
import type { WorkMeter } from './work-meter.ts';

/** A glob match may make this many comparisons per byte of the matched string, on top of `comparisonsMin`. */
const comparisonsPerByteMax = 16;
const comparisonsMin = 100_000;
/** Scanning this many bytes of a `[...]` character class counts as one comparison. */
const setBytesPerComparison = 8;
/** A command such as KEYS fails after this many glob comparisons in excess of `comparisonsPerByteMax` per byte. */
const excessMax = 2 ** 24;
/** The comparisons per byte of text that an ordinary glob pattern, which rarely backtracks, needs. */
const usualPerByte = 4;

const comparisonsPerVisit = 64;
const tooSlow = 'ERR the pattern takes too long to compare';

interface Budget {
  comparisonsLeft: number;
}

/**
 * Returns whether a pattern matches the whole text. Only the last star backtracks, so the worst case is the product of
 * the two lengths. At a million bytes each that would still take hours, so a pattern that exhausts its comparison
 * budget is treated as not matching.
 */
export function matchesGlob(pattern: ByteString, text: ByteString): boolean {
  return match(pattern, text, { comparisonsLeft: comparisonsFor(text) });
}

/**
 * Returns a predicate that matches one pattern against many strings. Near misses on thousands of keys could take
 * seconds, so it aborts the command when its budget runs out. Whether it aborts does not depend on the input order.
 */
export function globMatcher(pattern: ByteString, work: WorkMeter): (text: ByteString) => boolean {
  const budget = { comparisonsLeft: 0 };
  let excess = 0;
  return (text) => {
    const allowed = Math.min(comparisonsFor(text), 2 * comparisonsPerVisit * work.visitsMax);
    budget.comparisonsLeft = allowed;
    const isMatch = match(pattern, text, budget);
    const taken = allowed - budget.comparisonsLeft;
    excess += Math.max(0, taken - comparisonsPerByteMax * text.length);
    const visits = excess > excessMax ? work.visitsMax + 1 : (taken + 4) / comparisonsPerVisit;
    work.spend(visits, tooSlow);
    if (excess > excessMax) refuseAtLimit(tooSlow);
    return isMatch;
  };
}

/**
 * Returns a predicate that matches many patterns against one string. Patterns that backtrack heavily share a single
 * budget, and count as not matching once it runs out. Ordinary patterns are unaffected.
 */
export function patternFinder(text: ByteString): (pattern: ByteString) => boolean {
  const usual = usualPerByte * (text.length + 1);
  let spare = comparisonsFor(text);
  return (pattern) => {
    const budget = { comparisonsLeft: spare + usual };
    const isMatch = match(pattern, text, budget);
    spare = Math.max(0, Math.min(spare, budget.comparisonsLeft));
    return isMatch;
  };
}

function comparisonsFor(text: ByteString): number {
  return comparisonsMin + comparisonsPerByteMax * text.length;
}

function match(pattern: ByteString, text: ByteString, budget: Budget): boolean {
  let at = 0;
  let afterStar = -1;
  let retryFrom = 0;
  for (let inText = 0; inText < text.length;) {
    budget.comparisonsLeft -= 1;
    if (budget.comparisonsLeft < 0) return false;
    if (pattern[at] === '*') {
      at += 1;
      afterStar = at;
      retryFrom = inText;
      continue;
    }
    const next = matchOne(pattern, at, text.charCodeAt(inText), budget);
    if (next !== null) {
      at = next;
      inText += 1;
    } else if (afterStar >= 0) {
      at = afterStar;
      retryFrom += 1;
      inText = retryFrom;
    } else {
      return false;
    }
  }
  for (; pattern[at] === '*'; at += 1) budget.comparisonsLeft -= 1;
  return at === pattern.length;
}

/** Matches one byte against the pattern token at `at`. Returns the index of the next token, or null on a mismatch. */
function matchOne(pattern: ByteString, at: number, byte: number, budget: Budget): number | null {
  if (at >= pattern.length) return null;
  const char = pattern[at];
  if (char === '?') return at + 1;
  if (char === '[') return matchSet(pattern, at + 1, byte, budget);
  const literalAt = char === '\\' && at + 1 < pattern.length ? at + 1 : at;
  return pattern.charCodeAt(literalAt) === byte ? literalAt + 1 : null;
}

/** Matches a `[...]` class. As in Redis, an unclosed class extends to the end of the pattern. */
function matchSet(pattern: ByteString, start: number, byte: number, budget: Budget): number | null {
  const isNegated = pattern[start] === '^';
  let at = isNegated ? start + 1 : start;
  let isInSet = false;
  for (; at < pattern.length && pattern[at] !== ']'; at += 1) {
    if (pattern[at] === '\\' && at + 1 < pattern.length) at += 1;
    const first = pattern.charCodeAt(at);
    const isRange = pattern[at + 1] === '-' && at + 2 < pattern.length;
    const last = isRange ? pattern.charCodeAt(at + 2) : first;
    if (isRange) at += 2;
    if (byte >= Math.min(first, last) && byte <= Math.max(first, last)) isInSet = true;
  }
  budget.comparisonsLeft -= Math.floor((at - start) / setBytesPerComparison);
  return isInSet === isNegated ? null : Math.min(at + 1, pattern.length);
}
