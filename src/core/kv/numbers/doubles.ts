/** Floating point numbers of 64 bits as Redis reads and writes them, such as the scores of sorted sets. */

import type { ByteString } from '../../base/index.js';

/** The number of significant digits needed to distinguish any two doubles. */
const digitsMax = 17;
/** Matches a floating point number. Each digit can match in only one way, which avoids quadratic backtracking. */
const numberPattern =
  /^[+-]?(?:(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+)(?:e[+-]?[0-9]+)?|0x[0-9a-f]+|inf|infinity)$/i;
const zeroPattern = /^[+-]?(0x)?[0.]*(e|$)/i;

/** Parses a double. Returns null if the text is not a number, or if it overflows or underflows. */
export function parseDouble(text: ByteString): number | null {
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
  const text = given.replace(/^[ \t-\r]+/, '');
  if (!numberPattern.test(text)) return null;
  const magnitude = text.replace(/^[+-]/, '');
  const value = /^inf/i.test(magnitude) ? Infinity : Number(magnitude);
  return text.startsWith('-') ? -value : value;
}

/** Writes a number as C's `%.17g` does. */
export function formatDouble(value: number): ByteString {
  // Only a Lua script can produce NaN, as in 0/0. The CPU sets that result's sign bit, so Redis prints `-nan`.
  if (Number.isNaN(value)) return '-nan';
  if (Number.isInteger(value) && Math.abs(value) < 10 ** digitsMax)
    return Object.is(value, -0) ? '-0' : String(value);
  const magnitude = Math.abs(value);
  return (value < 0 ? '-' : '') + (magnitude === Infinity ? 'inf' : formatMagnitude(magnitude));
}

function formatMagnitude(value: number): ByteString {
  const [mantissa = '', power = ''] = roundedToEven(value).split('e');
  const digits = mantissa.replace('.', '').replace(/0+$/, '');
  const exponent = Number(power);
  if (exponent < 0 && exponent >= -4) return `0.${'0'.repeat(-exponent - 1)}${digits}`;
  const isScientific = exponent < 0 || exponent >= digitsMax;
  const wholeDigits = isScientific ? 1 : exponent + 1;
  const fraction = digits.slice(wholeDigits);
  const text =
    digits.slice(0, wholeDigits).padEnd(wholeDigits, '0') + (fraction === '' ? '' : `.${fraction}`);
  if (!isScientific) return text;
  return `${text}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
}

/** Formats 17 significant digits, rounding ties to even as C does. JavaScript rounds ties away from zero. */
function roundedToEven(value: number): string {
  const next = value.toExponential(digitsMax);
  const [digits = '', power] = next.split('e');
  const isMiddle = digits.endsWith('5') && isExact(value);
  if (!isMiddle || Number(digits.at(-2)) % 2 === 1) return value.toExponential(digitsMax - 1);
  return `${digits.slice(0, -1)}e${power}`;
}

/** Returns whether the exact decimal expansion of `value` has at most `digitsMax + 1` significant digits. */
function isExact(value: number): boolean {
  const digits = value.toExponential(99).split('e')[0] ?? '';
  return /^0*$/.test(digits.replace(/[-.]/g, '').slice(digitsMax + 1));
}
