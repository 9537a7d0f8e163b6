/**
 * Emulates the x86 `long double`, with its 64-bit mantissa, which Redis uses for INCRBYFLOAT. With it, 0.1 + 0.2 prints
 * as 0.3, unlike with a double.
 */

import type { ByteString } from '../../base/index.js';

/** The number mantissa * 2^exponent. */
interface LongDouble {
  readonly mantissa: bigint;
  readonly exponent: number;
}

const mantissaBits = 64;
const numberPattern = /^([+-]?)([0-9]*)(?:\.([0-9]*))?(?:e([+-]?[0-9]{1,5}))?$/i;
/** The largest decimal exponent, and the longest input, that Redis accepts. */
const powerOfTenMax = 4932;
const charsMax = 5 * 1024 - 1;
const decimalPlaces = 17;

/** Represents both infinities, because no caller needs the sign. */
const infinite: LongDouble = { mantissa: 0n, exponent: Number.POSITIVE_INFINITY };

/** Parses a decimal number or `inf`. Returns null if the text is malformed, too long or out of range. */
export function parseLongDouble(text: ByteString): LongDouble | null {
  if (text.length > charsMax) return null;
  if (/^[+-]?inf(inity)?$/i.test(text)) return infinite;
  const match = numberPattern.exec(text);
  const [, sign, whole = '', fraction = '', power = '0'] = match ?? [];
  if (whole + fraction === '') return null;
  const digits = BigInt(whole + fraction) * (sign === '-' ? -1n : 1n);
  const powerOfTen = Number(power) - fraction.length;
  if (digits === 0n) return { mantissa: 0n, exponent: 0 };
  if (Math.abs(powerOfTen + (whole + fraction).length) > powerOfTenMax) return null;
  if (powerOfTen >= 0) return rounded(digits * 10n ** BigInt(powerOfTen), 0);
  const divisor = 10n ** BigInt(-powerOfTen);
  // Compute two guard bits and a sticky bit beyond the mantissa, to round correctly.
  const shift = Math.max(0, mantissaBits + 2 + bitsOf(divisor) - bitsOf(digits));
  const scaled = digits << BigInt(shift);
  const rest = scaled % divisor;
  const sticky = rest === 0n ? 0n : digits < 0n ? -1n : 1n;
  return rounded((scaled / divisor) * 2n + sticky, -shift - 1);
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

/** Returns the rounded sum, or null if either operand is infinite. */
export function addLongDoubles(a: LongDouble, b: LongDouble): LongDouble | null {
  if (isInfinite(a) || isInfinite(b)) return null;
  const exponent = Math.min(a.exponent, b.exponent);
  const scaled = (value: LongDouble) => value.mantissa << BigInt(value.exponent - exponent);
  return rounded(scaled(a) + scaled(b), exponent);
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

/** Rounds value * 2^exponent to a 64-bit mantissa. */
function rounded(value: bigint, exponent: number): LongDouble {
  const surplus = bitsOf(value) - mantissaBits;
  if (surplus <= 0) return { mantissa: value, exponent };
  const mantissa = value < 0n ? -halfEven(-value, surplus) : halfEven(value, surplus);
  return { mantissa, exponent: exponent + surplus };
}

/** Divides a positive number by 2^bits, rounding half to even. */
function halfEven(value: bigint, bits: number): bigint {
  const quotient = value >> BigInt(bits);
  const twice = (value - (quotient << BigInt(bits))) << 1n;
  const unit = 1n << BigInt(bits);
  const isUp = twice > unit || (twice === unit && (quotient & 1n) === 1n);
  return isUp ? quotient + 1n : quotient;
}

function bitsOf(value: bigint): number {
  const digits = (value < 0n ? -value : value).toString(16);
  return 4 * digits.length - Math.clz32(Number.parseInt(digits[0] ?? '0', 16)) + 28;
}
