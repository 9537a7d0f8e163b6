/** The parts of C's number syntax that Lua and Redis's commands share. */

import type { ByteString } from '../base/index.ts';

/** The number mantissa * 2^exponent. */
export interface Binary {
  readonly mantissa: bigint;
  readonly exponent: number;
}

const hexPattern = /^([+-]?)0x([0-9a-f]*)(?:\.([0-9a-f]*))?(?:p([+-]?[0-9]+))?$/i;
/** More digits than any mantissa holds. The digits after them can only break a tie in rounding. */
const hexDigitsMax = 20;
/** A larger exponent is out of range however many digits offset it. The cap keeps it an exact integer. */
const exponentMax = 2 ** 40;
const doubleBits = 53;
/** The exponent of the smallest subnormal double. */
export const doubleExponentMin = -1074;

/** Returns what a C function sees of a text: the part before the first NUL. */
export function beforeNul(text: ByteString): ByteString {
  const end = text.indexOf('\0');
  return end < 0 ? text : text.slice(0, end);
}

/** Removes the leading blanks that `strtod` and `strtoull` skip. */
export function afterBlanks(text: ByteString): ByteString {
  return text.replace(/^[ \t-\r]+/, '');
}

/** Parses a hexadecimal number such as `0x1.8p3`, precisely enough to round it. Null if the text is not one. */
export function parseHex(text: ByteString): Binary | null {
  const [, sign, whole = '', fraction = '', power = '0'] = hexPattern.exec(text) ?? [];
  if (whole + fraction === '') return null;
  const digits = (whole + fraction).replace(/^0+/, '');
  if (digits === '') return { mantissa: 0n, exponent: 0 };
  const dropped = digits.slice(hexDigitsMax);
  const sticky = /[^0]/.test(dropped) ? 1n : 0n;
  const magnitude = BigInt(`0x${digits.slice(0, hexDigitsMax)}`) | sticky;
  const scale = Math.max(-exponentMax, Math.min(Number(power), exponentMax));
  return {
    mantissa: sign === '-' ? -magnitude : magnitude,
    exponent: scale + 4 * (dropped.length - fraction.length),
  };
}

/** Returns the double that is nearest to a number's magnitude. */
export function nearestMagnitude(number: Binary): number {
  const { mantissa, exponent } = roundBinary(number, doubleBits, doubleExponentMin);
  return Math.abs(Number(mantissa)) * powerOfTwo(exponent);
}

/** Avoids `**`, whose precision the language leaves to the engine, because all nodes must get the same number. */
function powerOfTwo(exponent: number): number {
  if (exponent >= 0) return Number(1n << BigInt(Math.min(exponent, -doubleExponentMin)));
  const half = exponent >> 1;
  return 1 / powerOfTwo(-half) / powerOfTwo(half - exponent);
}

/** Rounds a number to a mantissa of `bits` bits and an exponent of at least `exponentMin`, half to even. */
export function roundBinary(
  number: Binary,
  bits: number,
  exponentMin = Number.NEGATIVE_INFINITY,
): Binary {
  const { mantissa, exponent } = number;
  const length = bitsOf(mantissa);
  const surplus = Math.max(length - bits, exponentMin - exponent);
  if (surplus <= 0) return number;
  if (surplus > length) return { mantissa: 0n, exponent: 0 };
  return {
    mantissa: mantissa < 0n ? -halfEven(-mantissa, surplus) : halfEven(mantissa, surplus),
    exponent: exponent + surplus,
  };
}

/** Divides a positive number by 2^bits, rounding half to even. */
export function halfEven(value: bigint, bits: number): bigint {
  const quotient = value >> BigInt(bits);
  const twice = (value - (quotient << BigInt(bits))) << 1n;
  const unit = 1n << BigInt(bits);
  const isUp = twice > unit || (twice === unit && (quotient & 1n) === 1n);
  return isUp ? quotient + 1n : quotient;
}

export function bitsOf(value: bigint): number {
  const digits = (value < 0n ? -value : value).toString(16);
  return 4 * digits.length - Math.clz32(Number.parseInt(digits[0] ?? '0', 16)) + 28;
}
