/**
 * Finds the decimal digits of a double with Loitsch's algorithm Grisu2, as Redis 7.2 does. The digits always read back as
 * the same double. They are not always the fewest or the nearest, so JavaScript's own conversion cannot stand in: it
 * writes 0.001579 where Grisu2 has 0.0015790000000000001.
 */

import { type Binary, bitsOf, roundBinary } from '../../lua/index.ts';

/** The number digits * 10^power. The digits neither start nor end with a zero. */
export interface Decimal {
  readonly digits: string;
  readonly power: number;
}

/** A power of ten, rounded to 64 bits. */
interface Scale extends Binary {
  readonly power: number;
}

/** The digits depend on how the scale is rounded, so the choice of scales is that of Redis: every eighth power of ten. */
const scalePowerMin = -348;
const scalePowerStep = 8;
const scaleCount = 87;
/** A scaled number has this many bits after its point. */
const fractionBitsMin = 32;
const fractionBitsMax = 60;
const log10Of2 = 0.30102999566398114;
const hiddenBit = 1n << 52n;
const half = 1n << 63n;

const scales: Scale[] = [];
const powersOfTen: bigint[] = [];
const view = new DataView(new ArrayBuffer(8));

function tenTo(power: number): bigint {
  powersOfTen[power] ??= 10n ** BigInt(power);
  return powersOfTen[power];
}

function scaleAt(index: number): Scale {
  const power = scalePowerMin + index * scalePowerStep;
  const shift = 128 + (power < 0 ? bitsOf(tenTo(-power)) : 0);
  const one = 1n << BigInt(shift);
  const mantissa = power < 0 ? one / tenTo(-power) : one * tenTo(power);
  return { ...roundBinary({ mantissa, exponent: -shift }, 64), power };
}

/** Returns the scale that brings a 64-bit mantissa with this exponent close to 1. */
function scaleFor(exponent: number): Scale {
  const roughPower = Math.trunc(-(exponent + scaleCount) * log10Of2);
  let index = Math.trunc((roughPower - scalePowerMin) / scalePowerStep);
  for (;;) {
    scales[index] ??= scaleAt(index);
    const scale = scales[index] as Scale;
    const fractionBits = -(exponent + scale.exponent + 64);
    if (fractionBits > fractionBitsMax) index += 1;
    else if (fractionBits < fractionBitsMin) index -= 1;
    else return scale;
  }
}

/** Returns a double and the points halfway to its neighbors, with a common exponent that gives `upper` 64 bits. */
function surroundings(value: number) {
  view.setFloat64(0, value);
  const biased = view.getUint16(0) >> 4;
  const fraction = view.getBigUint64(0) & (hiddenBit - 1n);
  const mantissa = biased === 0 ? fraction : fraction | hiddenBit;
  const shift = 64 - (biased === 0 ? bitsOf(mantissa) : 53);
  const middle = mantissa << BigInt(shift);
  const gap = 1n << BigInt(shift - 1);
  return {
    lower: middle - (fraction === 0n ? gap >> 1n : gap),
    middle,
    upper: middle + gap,
    exponent: Math.max(biased, 1) - 1075 - shift,
  };
}

/** Returns the digits of a positive, finite number. */
export function grisu2(value: number): Decimal {
  const { lower, middle, upper, exponent } = surroundings(value);
  const scale = scaleFor(exponent);
  const scaled = (mantissa: bigint) => (mantissa * scale.mantissa + half) >> 64n;
  // The products may be off by one, so the interval is narrowed by that much.
  const top = scaled(upper) - 1n;
  const { digits, power } = digitsBelow(
    top,
    top - scaled(lower) - 1n,
    top - scaled(middle),
    -(exponent + scale.exponent + 64),
  );
  return { digits, power: power - scale.power };
}

/**
 * Returns the shortest decimal that is at most `width` below `top`, and among those the nearest to `aim` below `top`. All
 * three have `bits` bits after the point.
 */
function digitsBelow(top: bigint, width: bigint, aim: bigint, bits: number): Decimal {
  const one = 1n << BigInt(bits);
  // Start with a unit that is wider than the interval. Any shorter decimal is then found with zeros at its end.
  for (let power = Math.ceil((bitsOf(width) - bits) * log10Of2); ; power -= 1) {
    const factor = tenTo(Math.max(-power, 0));
    const unit = one * tenTo(Math.max(power, 0));
    const [whole, room] = [top * factor, width * factor];
    let rest = whole % unit;
    // The interval includes its lower end only if that is an integer.
    if (rest > room || (rest === room && (top - width) % one !== 0n)) continue;
    const target = aim * factor;
    while (rest + unit <= room && 2n * (target - rest) > unit) rest += unit;
    const digits = String((whole - rest) / unit);
    let end = digits.length;
    while (digits[end - 1] === '0') end -= 1;
    return { digits: digits.slice(0, end), power: power + digits.length - end };
  }
}
