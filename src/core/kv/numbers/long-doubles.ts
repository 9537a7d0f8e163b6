/**
 * Emulates the x86 `long double`, with its 64-bit mantissa, which Redis uses for INCRBYFLOAT. With it, 0.1 + 0.2 prints
 * as 0.3, unlike with a double.
 */

import type { ByteString } from '../../base/index.ts';
import { type Binary, bitsOf, halfEven, parseHex, roundBinary } from '../../lua/index.ts';
import type { RuleSet } from '../rule-sets.ts';

type LongDouble = Binary;

const mantissaBits = 64;
/** The exponent of the smallest subnormal number, and the number of bits before the point in the largest number. */
const exponentMin = -16_445;
const wholeBitsMax = 16_384;
const decimalPattern = /^([+-]?)([0-9]*)(?:\.([0-9]*))?(?:e([+-]?)([0-9]+))?$/i;
/** The longest input that Redis accepts. */
export const longDoubleCharsMax = 5 * 1024 - 1;
/** Every rule set accepts an exponent of this many digits, if the point is at most so far from the first digit. */
const usualPowerDigitsMax = 5;
const usualPlacesMax = 4932;
/** A number whose first significant digit is farther from the point is out of range, and too slow to compute. */
const placesMax = 4951;
const decimalPlaces = 17;

const zero: LongDouble = { mantissa: 0n, exponent: 0 };
/** Represents both infinities, because no caller needs the sign. */
const infinite: LongDouble = { mantissa: 0n, exponent: Number.POSITIVE_INFINITY };

/** Parses a number or `inf`. Returns null if the text is malformed, too long or out of range. */
export function parseLongDouble(text: ByteString, rules: RuleSet): LongDouble | null {
  if (text.length > longDoubleCharsMax) return null;
  if (/^[+-]?inf(inity)?$/i.test(text)) return infinite;
  const match = decimalPattern.exec(text);
  if (!match) return rules.readsNumbersAsC ? inRange(parseHex(text)) : null;
  const [, sign, whole = '', fraction = '', powerSign = '', power = '0'] = match;
  const written = whole + fraction;
  const hasUsualPower = power.length <= usualPowerDigitsMax;
  if (written === '' || !(hasUsualPower || rules.readsNumbersAsC)) return null;
  const digits = BigInt(written) * (sign === '-' ? -1n : 1n);
  if (digits === 0n) return zero;
  const powerOfTen = Number(powerSign + power) - fraction.length;
  if (hasUsualPower && Math.abs(powerOfTen + written.length) <= usualPlacesMax)
    return roundBinary(binaryOf(digits, powerOfTen), mantissaBits);
  const places = Math.abs(powerOfTen + written.replace(/^0+/, '').length);
  return rules.readsNumbersAsC && places <= placesMax
    ? inRange(binaryOf(digits, powerOfTen))
    : null;
}

/** Returns digits * 10^powerOfTen, precisely enough to round it. */
function binaryOf(digits: bigint, powerOfTen: number): Binary {
  if (powerOfTen >= 0) return { mantissa: digits * 10n ** BigInt(powerOfTen), exponent: 0 };
  const divisor = 10n ** BigInt(-powerOfTen);
  // Compute two guard bits and a sticky bit beyond the mantissa, to round correctly.
  const shift = Math.max(0, mantissaBits + 2 + bitsOf(divisor) - bitsOf(digits));
  const scaled = digits << BigInt(shift);
  const rest = scaled % divisor;
  const sticky = rest === 0n ? 0n : digits < 0n ? -1n : 1n;
  return { mantissa: (scaled / divisor) * 2n + sticky, exponent: -shift - 1 };
}

/** Rounds a number. Returns null if it overflows, or underflows to zero. */
function inRange(number: Binary | null): LongDouble | null {
  if (number === null || number.mantissa === 0n) return number;
  const value = roundBinary(number, mantissaBits, exponentMin);
  return value.mantissa === 0n || overflows(value) ? null : value;
}

function overflows({ mantissa, exponent }: LongDouble): boolean {
  return mantissa !== 0n && bitsOf(mantissa) + exponent > wholeBitsMax;
}

/** Converts a finite double to a LongDouble exactly. */
export function longDoubleOf(value: number): LongDouble {
  let [mantissa, exponent] = [value, 0];
  for (; !Number.isInteger(mantissa); exponent -= 1) mantissa *= 2;
  return { mantissa: BigInt(mantissa), exponent };
}

export function isInfinite({ exponent }: LongDouble): boolean {
  return exponent === infinite.exponent;
}

/** Returns the rounded sum, or null if it or either operand is infinite. */
export function addLongDoubles(a: LongDouble, b: LongDouble, rules: RuleSet): LongDouble | null {
  if (isInfinite(a) || isInfinite(b)) return null;
  const exponent = Math.min(a.exponent, b.exponent);
  const scaled = (value: LongDouble) => value.mantissa << BigInt(value.exponent - exponent);
  const sum = roundBinary({ mantissa: scaled(a) + scaled(b), exponent }, mantissaBits);
  return rules.readsNumbersAsC && overflows(sum) ? null : sum;
}

/** Writes a number with at most 17 decimal places, and without zeros at the end. */
export function formatLongDouble({ mantissa, exponent }: LongDouble): ByteString {
  const isNegative = mantissa < 0n;
  const scaled = (isNegative ? -mantissa : mantissa) * 10n ** BigInt(decimalPlaces);
  const units = exponent >= 0 ? scaled << BigInt(exponent) : halfEven(scaled, -exponent);
  const digits = String(units).padStart(decimalPlaces + 1, '0');
  const fraction = digits.slice(-decimalPlaces).replace(/0+$/, '');
  const text = digits.slice(0, -decimalPlaces) + (fraction === '' ? '' : `.${fraction}`);
  return isNegative && text !== '0' ? `-${text}` : text;
}
