/** Floating point numbers of 64 bits as Redis reads and writes them, such as the scores of sorted sets. */

import type { ByteString } from '../../base/index.ts';
import {
  afterBlanks,
  beforeNul,
  doubleExponentMin,
  formatGeneral,
  nearestMagnitude,
  parseHex,
} from '../../lua/index.ts';
import type { RuleSet } from '../rule-sets.ts';
import { type Decimal, grisu2 } from './grisu.ts';

/** The number of significant digits needed to distinguish any two doubles. */
const digitsMax = 17;
/** Integers below this limit print without an exponent. */
const plainIntegerMax = 10 ** digitsMax;
/** Redis 7.2 writes every digit of an integer up to this limit. */
const exactIntegerMax = 2 ** 62;
/** Matches a floating point number. Each digit can match in only one way, which avoids quadratic backtracking. */
const numberPattern =
  /^[+-]?(?:(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+)(?:e[+-]?[0-9]+)?|0x[0-9a-f]+|inf|infinity)$/i;
/** Matches a short integer, as most scores are. It needs no further checks. */
const plainPattern = /^-?[0-9]{1,20}$/;
const zeroPattern = /^[+-]?(?:[0.]*(?:e|$)|0x[0.]*(?:p|$))/i;
const normalMin = 2.2250738585072014e-308;

/** Parses a double. Returns null if the text is not a number, or if it overflows or underflows. */
export function parseDouble(text: ByteString, rules: RuleSet): number | null {
  if (plainPattern.test(text)) return Number(text);
  const value = nearestDouble(text, rules);
  const isTooLarge = value !== null && !Number.isFinite(value) && !/inf/i.test(text);
  const isTooSmall = value === 0 && !zeroPattern.test(text);
  return isTooLarge || isTooSmall ? null : value;
}

/**
 * Returns the nearest number, also when the text is out of range, begins with blanks or is empty, as C's `strtod`
 * does. Null when it is not a number.
 */
export function toDouble(given: ByteString, rules: RuleSet): number | null {
  if (plainPattern.test(given)) return Number(given);
  const text = rules.readsNumbersAsC ? beforeNul(given) : given;
  return text === '' ? 0 : nearestDouble(afterBlanks(text), rules);
}

/** Like `toDouble`, but also null if `strtod` reports a range error: the number overflows, or underflows and loses digits. */
export function toDoubleInRange(given: ByteString, rules: RuleSet): number | null {
  const value = toDouble(given, rules);
  if (value === null || (Number.isFinite(value) && Math.abs(value) >= normalMin)) return value;
  const text = afterBlanks(beforeNul(given));
  if (value === 0 || !Number.isFinite(value)) return text === '' ? 0 : parseDouble(text, rules);
  // Only a hexadecimal number is likely to equal a subnormal one.
  const hex = parseHex(text);
  const lostBits = hex ? Math.max(0, doubleExponentMin - hex.exponent) : 0;
  return hex && BigInt.asUintN(lostBits, hex.mantissa) === 0n ? value : null;
}

function nearestDouble(text: ByteString, rules: RuleSet): number | null {
  const magnitude = text.replace(/^[+-]/, '');
  let value: number;
  if (numberPattern.test(text)) value = /^inf/i.test(magnitude) ? Infinity : Number(magnitude);
  else {
    const hex = rules.readsNumbersAsC ? parseHex(text) : null;
    if (hex === null) return null;
    value = nearestMagnitude(hex);
  }
  return text.startsWith('-') ? -value : value;
}

/** Writes a number as Redis does in replies, such as a score. */
export function formatDouble(value: number, rules: RuleSet): ByteString {
  if (!rules.repliesAs72 || value === 0 || !Number.isFinite(value)) return formatAllDigits(value);
  if (Number.isSafeInteger(value)) return String(value);
  if (Number.isInteger(value) && Math.abs(value) <= exactIntegerMax) return String(BigInt(value));
  return (value < 0 ? '-' : '') + layOut(grisu2(Math.abs(value)));
}

/** Places the point, or adds an exponent, by the thresholds of Redis 7.2. */
function layOut({ digits, power }: Decimal): ByteString {
  const wholeDigits = digits.length + power;
  const exponent = wholeDigits - 1;
  if (power >= 0 && power <= 7) return digits + '0'.repeat(power);
  if (power < 0 && (power > -7 || Math.abs(exponent) < 4))
    return wholeDigits > 0
      ? `${digits.slice(0, wholeDigits)}.${digits.slice(wholeDigits)}`
      : `0.${'0'.repeat(-wholeDigits)}${digits}`;
  const fraction = digits.length > 1 ? `.${digits.slice(1)}` : '';
  return `${digits[0]}${fraction}e${exponent < 0 ? '' : '+'}${exponent}`;
}

/** Writes a number as C's `%.17g` does. */
export function formatAllDigits(value: number): ByteString {
  if (Number.isInteger(value) && Math.abs(value) < plainIntegerMax)
    return Object.is(value, -0) ? '-0' : String(value);
  return formatGeneral(value, digitsMax);
}
