/** Floating point numbers of 64 bits as Redis reads and writes them, such as the scores of sorted sets. */

import type { ByteString } from '../../base/index.js';
import { formatGeneral } from '../../lua/index.js';

/** The number of significant digits needed to distinguish any two doubles. */
const digitsMax = 17;
/** Integers below this limit print without an exponent. */
const plainIntegerMax = 10 ** digitsMax;
/** Matches a floating point number. Each digit can match in only one way, which avoids quadratic backtracking. */
const numberPattern =
  /^[+-]?(?:(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+)(?:e[+-]?[0-9]+)?|0x[0-9a-f]+|inf|infinity)$/i;
/** Matches a short integer, as most scores are. It needs no further checks. */
const plainPattern = /^-?[0-9]{1,20}$/;
const zeroPattern = /^[+-]?(0x)?[0.]*(e|$)/i;

/** Parses a double. Returns null if the text is not a number, or if it overflows or underflows. */
export function parseDouble(text: ByteString): number | null {
  if (plainPattern.test(text)) return Number(text);
  const value = /^\s/.test(text) ? null : toDouble(text);
  const isTooLarge = value !== null && !Number.isFinite(value) && !/inf/i.test(text);
  const isTooSmall = value === 0 && !zeroPattern.test(text);
  return isTooLarge || isTooSmall ? null : value;
}

/**
 * Returns the nearest number, also when the text is out of range or begins with blanks, as C's `strtod`
 * does. Null when it is not a number.
 */
export function toDouble(given: ByteString): number | null {
  if (plainPattern.test(given)) return Number(given);
  const text = given.replace(/^[ \t-\r]+/, '');
  if (!numberPattern.test(text)) return null;
  const magnitude = text.replace(/^[+-]/, '');
  const value = /^inf/i.test(magnitude) ? Infinity : Number(magnitude);
  return text.startsWith('-') ? -value : value;
}

/** Writes a number as C's `%.17g` does. */
export function formatDouble(value: number): ByteString {
  if (Number.isInteger(value) && Math.abs(value) < plainIntegerMax)
    return Object.is(value, -0) ? '-0' : String(value);
  return formatGeneral(value, digitsMax);
}
