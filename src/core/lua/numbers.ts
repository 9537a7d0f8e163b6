/** Numbers as text, and back, in the ways of C's printf and strtod. For formats with a width see format.ts. */

import type { ByteString } from '../base/index.js';

/** The digits that `tostring` shows at most. */
const shownDigits = 14;

/** Integers below this have at most that many digits. */
export const plainIntegerMax = 10 ** shownDigits;

// None of these can try one text in two ways, so that their time is linear.
const decimalPattern = /^[-+]?(\d+(\.\d*)?|\.\d+)([eE][-+]?\d+)?$/;
const hexPattern = /^([-+]?)0[xX]([0-9a-fA-F]*)(?:\.([0-9a-fA-F]*))?([pP][-+]?\d+)?$/;
const namedPattern = /^([-+]?)(inf|infinity|nan)$/i;

/** Removes what C calls spaces from both ends. */
export function trimSpaces(text: ByteString): ByteString {
  let [start, end] = [0, text.length];
  while (start < end && isSpace(text.charCodeAt(start))) start += 1;
  while (end > start && isSpace(text.charCodeAt(end - 1))) end -= 1;
  return text.slice(start, end);
}

function isSpace(code: number): boolean {
  return code === 32 || (code >= 9 && code <= 13);
}

/** Parses a number as Lua does wherever a string may stand for one. */
export function parseNumber(text: ByteString): number | undefined {
  const trimmed = trimSpaces(text);
  if (decimalPattern.test(trimmed)) return Number(trimmed);
  return parseHex(trimmed) ?? parseNamed(trimmed);
}

function parseHex(text: ByteString): number | undefined {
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

/** Returns the text of a number that has no digits, null for others. */
function showSpecial(value: number): ByteString | null {
  if (Number.isFinite(value)) return null;
  // The processors that matter give the result of 0/0 a sign, which JavaScript does not tell.
  if (Number.isNaN(value)) return '-nan';
  return value > 0 ? 'inf' : '-inf';
}

/** Formats as `%.<digits>g` does; with `keepsZeros` as `%#.<digits>g`. */
export function formatGeneral(value: number, digits: number, keepsZeros = false): ByteString {
  const special = showSpecial(value);
  if (special !== null) return special;
  const precision = Math.max(1, digits);
  const { text, exponent } = significantDigits(Math.abs(value), precision);
  const shown = keepsZeros ? text : text.replace(/(?!^)0+$/, '');
  if (exponent < -4 || exponent >= precision) return signOf(value) + scientific(shown, exponent);
  if (exponent < 0) return `${signOf(value)}0.${'0'.repeat(-exponent - 1)}${shown}`;
  const whole = shown.slice(0, exponent + 1).padEnd(exponent + 1, '0');
  const fraction = shown.slice(exponent + 1);
  return signOf(value) + whole + (fraction === '' ? '' : `.${fraction}`);
}

/** Formats as `%.<decimals>e` does. */
export function formatScientific(value: number, decimals: number): ByteString {
  const special = showSpecial(value);
  if (special !== null) return special;
  const { text, exponent } = significantDigits(Math.abs(value), decimals + 1);
  return signOf(value) + scientific(text, exponent);
}

function scientific(digits: string, exponent: number): string {
  const fraction = digits.length === 1 ? '' : `.${digits.slice(1)}`;
  const power = String(Math.abs(exponent)).padStart(2, '0');
  return `${digits[0]}${fraction}e${exponent < 0 ? '-' : '+'}${power}`;
}

/** Formats as `%.<decimals>f` does. */
export function formatFixed(value: number, decimals: number): ByteString {
  const special = showSpecial(value);
  if (special !== null) return special;
  const size = Math.abs(value);
  // `toFixed` shows larger ones with an exponent; they have no fraction.
  if (size >= 2 ** 53) {
    return signOf(value) + BigInt(size) + (decimals === 0 ? '' : `.${'0'.repeat(decimals)}`);
  }
  const text = size.toFixed(decimals);
  const isHalf = isHalfBetween(size, size.toFixed(decimals + 1));
  return signOf(value) + (isHalf ? toEven(text) : text);
}

/** Returns the first digits of a positive number, without its point, and its power of 10. */
function significantDigits(
  value: number,
  count: number,
): { readonly text: string; readonly exponent: number } {
  const rounded = value.toExponential(count - 1);
  const [mantissa = '', power = ''] = rounded.split('e');
  const isHalf = isHalfBetween(value, value.toExponential(count));
  const text = (isHalf ? toEven(mantissa) : mantissa).replace('.', '');
  return { text, exponent: Number(power) };
}

/**
 * Returns true when a number lies in the middle between two texts with one digit less than `longer`. There
 * JavaScript rounds up, and C to the even digit.
 */
function isHalfBetween(value: number, longer: string): boolean {
  return /^[\d.]*5(e|$)/.test(longer) && Number(longer) === value && isExact(value, longer);
}

/** Returns true when a text is the number itself, and not only the shortest text that stands for it. */
function isExact(value: number, text: string): boolean {
  const [digits = ''] = text.split('e');
  const [all = ''] = value.toExponential(exactDecimalsMax).split('e');
  const withoutPoint = (part: string) => part.replace('.', '').replace(/^0+/, '');
  return withoutPoint(all).replace(/0+$/, '') === withoutPoint(digits).replace(/0+$/, '');
}

/** Undoes rounding up when that gave an odd digit. */
function toEven(text: string): string {
  const last = Number(text.at(-1));
  return last % 2 === 0 ? text : text.slice(0, -1) + (last - 1);
}

/** As many decimals as JavaScript computes exactly. */
const exactDecimalsMax = 100;

function signOf(value: number): string {
  return value < 0 || Object.is(value, -0) ? '-' : '';
}
