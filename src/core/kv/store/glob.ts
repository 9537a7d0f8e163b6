/**
 * Redis's patterns for keys: `*` matches any text, `?` any byte, `[a-c]` and `[^a-c]` a byte of a set, and
 * `\` makes the next byte literal.
 */

import type { ByteString } from '../../base/index.js';
import { refuseAtLimit } from '../replies/refusal.js';
import type { FoundWork } from './found-work.js';

/** How often a pattern may compare each byte of a text, beside some comparisons for short texts. */
const comparisonsPerByteMax = 16;
const comparisonsMin = 100_000;
/** To look through so many bytes of a set in brackets takes as long as another comparison. */
const setBytesPerComparison = 8;
/** How many comparisons beyond `comparisonsPerByteMax` a command may take for all its texts. */
const excessMax = 2 ** 24;
/** What a pattern takes for each byte when it is hardly ever retried. */
const usualPerByte = 4;

const comparisonsPerVisit = 64;
const tooSlow = 'ERR the pattern takes too long to compare';

interface Budget {
  comparisonsLeft: number;
}

/**
 * Returns whether a pattern matches the whole text. Only the last star is ever retried, so that no pattern
 * takes longer than its length times that of the text. For a pattern and a text of a million bytes that would
 * still take hours, so a pattern that needs so many comparisons counts as one that does not match.
 */
export function matchesGlob(pattern: ByteString, text: ByteString): boolean {
  return match(pattern, text, { comparisonsLeft: comparisonsFor(text) });
}

/**
 * Returns what tells whether a pattern matches each of many texts. A pattern that almost matches thousands of keys
 * would take seconds, so it refuses the command then. Whether it does so does not depend on the order of the texts.
 */
export function globMatcher(pattern: ByteString, work: FoundWork): (text: ByteString) => boolean {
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
 * Returns what tells which of many patterns match a text. Patterns that are retried often share what one of them might
 * take; beyond it they count as not matching, while all others still match.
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
  for (let inText = 0; inText < text.length; ) {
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

/** Returns where the pattern continues when its part at `at` matches the byte. Null when not. */
function matchOne(pattern: ByteString, at: number, byte: number, budget: Budget): number | null {
  if (at >= pattern.length) return null;
  const char = pattern[at];
  if (char === '?') return at + 1;
  if (char === '[') return matchSet(pattern, at + 1, byte, budget);
  const literalAt = char === '\\' && at + 1 < pattern.length ? at + 1 : at;
  return pattern.charCodeAt(literalAt) === byte ? literalAt + 1 : null;
}

/** As in Redis, a set without its closing bracket reaches to the end of the pattern. */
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
