/**
 * Formats and parses numbers like C's printf and strtod. Field widths and flags are handled in format.ts.
 * The parameter `isExact` is `Interpreter.isExact`. Without it, the mistakes that old logs depend on are kept.
 */

import type { ByteString } from '../base/index.ts';
import { beforeNul, nearestMagnitude, parseHex } from './c-text.ts';

/** The maximum number of significant digits that `tostring` shows. */
const shownDigits = 14;

/** Integers below this limit fit in `shownDigits` digits, so they print without an exponent. */
export const plainIntegerMax = 10 ** shownDigits;

// These patterns are unambiguous, so they match in linear time without catastrophic backtracking.
const decimalPattern = /^[-+]?(\d+(\.\d*)?|\.\d+)([eE][-+]?\d+)?$/;
const hexPattern = /^([-+]?)0[xX]([0-9a-fA-F]*)(?:\.([0-9a-fA-F]*))?([pP][-+]?\d+)?$/;
const namedPattern = /^([-+]?)(inf|infinity|nan)$/i;
const nanWithPayload = /^[-+]?nan\(\w*\)$/i;

/** Trims whitespace, as defined by C's `isspace`, from both ends. */
export function trimSpaces(text: ByteString): ByteString {
  let start = 0;
  let end = text.length;
  while (start < end && isSpace(text.charCodeAt(start))) start += 1;
  while (end > start && isSpace(text.charCodeAt(end - 1))) end -= 1;
  return text.slice(start, end);
}

function isSpace(code: number): boolean {
  return code === 32 || (code >= 9 && code <= 13);
}

/** Parses a number by Lua's rules for string-to-number coercion. */
export function parseNumber(text: ByteString, isExact: boolean): number | undefined {
  const trimmed = trimSpaces(text);
  if (decimalPattern.test(trimmed)) return Number(trimmed);
  if (!isExact) return parseHexRoughly(trimmed) ?? parseNamed(trimmed);
  if (text.includes('\0')) return parseNumber(beforeNul(text), isExact);
  const hex = parseHex(trimmed);
  if (hex) return trimmed.startsWith('-') ? -nearestMagnitude(hex) : nearestMagnitude(hex);
  return nanWithPayload.test(trimmed) ? Number.NaN : parseNamed(trimmed);
}

/** Is wrong if the digits or the power of 2 alone are beyond the range of a double. */
function parseHexRoughly(text: ByteString): number | undefined {
  const parts = hexPattern.exec(text);
  if (!parts) return undefined;
  const [, sign, whole = '', fraction = '', power = 'p0'] = parts;
  if (whole + fraction === '') return undefined;
  const value = Number(BigInt(`0x${whole}${fraction}`));
  const scaled = value * 2 ** (Number(power.slice(1)) - 4 * fraction.length);
  return sign === '-' ? -scaled : scaled;
}

function parseNamed(text: ByteString): number | undefined {
  const parts = namedPattern.exec(text);
  if (!parts) return undefined;
  if (parts[2]?.toLowerCase() === 'nan') return Number.NaN;
  return parts[1] === '-' ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
}

/** Returns a number as `tostring` and `..` show it: `%.14g`. */
export function showNumber(value: number): ByteString {
  if (Number.isInteger(value) && Math.abs(value) < plainIntegerMax) {
    return Object.is(value, -0) ? '-0' : String(value);
  }
  return formatGeneral(value, shownDigits);
}

/** Formats NaN and the infinities. Returns null for finite numbers. */
function showSpecial(value: number): ByteString | null {
  if (Number.isFinite(value)) return null;
  // JavaScript hides the sign of a NaN. Assume negative, as 0/0 is on x86.
  if (Number.isNaN(value)) return '-nan';
  return value > 0 ? 'inf' : '-inf';
}

/**
 * Formats as `%.<digits>g` does; with `keepsZeros` as `%#.<digits>g`. Without `keepsZeros`, `isExact` matters only for
 * one digit.
 */
export function formatGeneral(
  value: number,
  digits: number,
  isExact = true,
  keepsZeros = false,
): ByteString {
  const special = showSpecial(value);
  if (special !== null) return special;
  const precision = Math.max(1, digits);
  const { text, exponent } = significantDigits(Math.abs(value), precision, isExact);
  // The GNU C library drops the zeros of a number that needs an exponent only because it was rounded up.
  const isCarried = isExact && exponent === precision && Math.abs(value) < Number(`1e${precision}`);
  const shown = keepsZeros && !isCarried ? text : text.replace(/(?!^)0+$/, '');
  if (exponent < -4 || exponent >= precision) return signOf(value) + scientific(shown, exponent);
  if (exponent < 0) return `${signOf(value)}0.${'0'.repeat(-exponent - 1)}${shown}`;
  const whole = shown.slice(0, exponent + 1).padEnd(exponent + 1, '0');
  const fraction = shown.slice(exponent + 1);
  return signOf(value) + whole + (fraction === '' ? '' : `.${fraction}`);
}

/** Formats as `%.<decimals>e` does. */
export function formatScientific(value: number, decimals: number, isExact: boolean): ByteString {
  const special = showSpecial(value);
  if (special !== null) return special;
  const { text, exponent } = significantDigits(Math.abs(value), decimals + 1, isExact);
  return signOf(value) + scientific(text, exponent);
}

function scientific(digits: string, exponent: number): string {
  const fraction = digits.length === 1 ? '' : `.${digits.slice(1)}`;
  const power = String(Math.abs(exponent)).padStart(2, '0');
  return `${digits[0]}${fraction}e${exponent < 0 ? '-' : '+'}${power}`;
}

/** Formats as `%.<decimals>f` does. */
export function formatFixed(value: number, decimals: number, isExact = true): ByteString {
  const special = showSpecial(value);
  if (special !== null) return special;
  const size = Math.abs(value);
  // Use BigInt for huge numbers: they are integers, and `toFixed` may switch to exponent notation.
  if (size >= 2 ** 53) {
    return signOf(value) + BigInt(size) + (decimals === 0 ? '' : `.${'0'.repeat(decimals)}`);
  }
  const text = size.toFixed(decimals);
  const isHalf = isHalfBetween(size, size.toFixed(decimals + 1), isExact);
  return signOf(value) + (isHalf ? toEven(text) : text);
}

/** Returns the first `count` significant digits of a positive number, and its decimal exponent. */
function significantDigits(
  value: number,
  count: number,
  isExact: boolean,
): { readonly text: string; readonly exponent: number } {
  const rounded = value.toExponential(count - 1);
  const [mantissa = '', power = ''] = rounded.split('e');
  const isHalf = isHalfBetween(value, value.toExponential(count), isExact);
  // Only a tie at 9.5 is rounded up to a lone 1, and it is the 10 that has to be even.
  const isCarried = isExact && mantissa === '1';
  const text = (isHalf && !isCarried ? toEven(mantissa) : mantissa).replace('.', '');
  return { text, exponent: Number(power) };
}

/**
 * True when rounding `value` is an exact tie, which JavaScript rounds up but C rounds to even. `longer` is the value
 * formatted with one extra digit.
 */
function isHalfBetween(value: number, longer: string, isExact: boolean): boolean {
  if (!/^[\d.]*5(e|$)/.test(longer) || Number(longer) !== value) return false;
  return hasSameDigits(value, longer) && !(isExact && hasMoreDecimals(value, longer));
}

/** True if `value` has more decimals than `text`. A multiple of 2^-n has at most n, and an odd one exactly n. */
function hasMoreDecimals(value: number, text: string): boolean {
  const [, fraction = '', power = '0'] = /^\d+\.?(\d*)(?:e(.*))?$/.exec(text) ?? [];
  const decimals = Math.max(0, fraction.length - Number(power));
  return !Number.isInteger(value * Number(1n << BigInt(decimals)));
}

/** True when `text` has all digits of the double, as far as `toExponential` can show them. */
function hasSameDigits(value: number, text: string): boolean {
  const [digits = ''] = text.split('e');
  const [all = ''] = value.toExponential(exactDecimalsMax).split('e');
  const withoutPoint = (part: string) => part.replace('.', '').replace(/^0+/, '');
  return withoutPoint(all).replace(/0+$/, '') === withoutPoint(digits).replace(/0+$/, '');
}

/** Turns a tie that was rounded up into round-half-even, by decrementing an odd last digit. */
function toEven(text: string): string {
  const last = Number(text.at(-1));
  return last % 2 === 0 ? text : text.slice(0, -1) + (last - 1);
}

/** The maximum precision that `toExponential` accepts. */
const exactDecimalsMax = 100;

function signOf(value: number): string {
  return value < 0 || Object.is(value, -0) ? '-' : '';
}
