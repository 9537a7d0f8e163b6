/**
 * Correctly rounded `math` functions, which give the same result on every node. JavaScript leaves the last bit of
 * functions such as `Math.sin` to the engine, and it has changed between Node versions. Operations that IEEE 754
 * defines exactly, such as the square root, need no replacement.
 */

import {
  arcTangent,
  divide,
  exponential,
  logarithm,
  logarithmOf2,
  multiply,
  pi,
  sineAndCosine,
  squareRoot,
} from './fixed-point.ts';
import type { Interpreter } from './interpreter.ts';
import type { Meter } from './meter.ts';

const precision = 192n;
const one = 1n << precision;

/** The precision for range reduction of large angles: more bits than the integer part of the largest double. */
const largePrecision = 1280n;
const largeAngleMin = 2 ** 60;

/** The steps charged to a script's CPU budget for one call of a function such as `math.sin`. */
const callSteps = 400;
const largeAngleSteps = 4000;

/** Below this magnitude, functions such as sin, tan and asin round to their argument. */
const tinyMax = 2 ** -28;

/** Outside this range, e^x overflows to infinity or underflows to 0. */
const exponentMax = 710;
const exponentMin = -746;

const double = new Float64Array(1);
const bits = new BigUint64Array(double.buffer);

/** Splits a positive finite number into an integer and a power of 2. */
function split(value: number): readonly [bigint, number] {
  double[0] = value;
  const [pattern = 0n] = bits;
  const power = Number(pattern >> 52n);
  const fraction = pattern & ((1n << 52n) - 1n);
  return power === 0 ? [fraction, -1074] : [fraction | (1n << 52n), power - 1075];
}

function toFixed(value: number, unit = precision): bigint {
  const [integer, power] = split(Math.abs(value));
  const shift = BigInt(power) + unit;
  const fixed = shift >= 0n ? integer << shift : integer >> -shift;
  return value < 0 ? -fixed : fixed;
}

/** Returns fixed * 2^power / 2^precision as a double. */
function toDouble(fixed: bigint, power = 0): number {
  const value = Number(fixed) * 2 ** -Number(precision);
  const half = Math.trunc(power / 2);
  return value * 2 ** half * 2 ** (power - half);
}

/** Returns the logarithm of a positive finite number. */
function fixedLog(value: number): bigint {
  const [integer, power] = split(value);
  const bitCount = integer.toString(2).length;
  let mantissa = integer << (precision - BigInt(bitCount - 1));
  let exponent = power + bitCount - 1;
  if (mantissa > one + (one >> 1n)) {
    mantissa >>= 1n;
    exponent += 1;
  }
  return logarithm(mantissa, precision) + BigInt(exponent) * logarithmOf2(precision);
}

/** Returns [m, n] such that e^x = m * 2^n. Both x and m are fixed-point numbers. */
function fixedExp(x: bigint): readonly [bigint, number] {
  const ln2 = logarithmOf2(precision);
  const power = (x + (ln2 >> 1n)) / ln2;
  return [exponential(x - power * ln2, precision), Number(power)];
}

function expOf(x: bigint): number {
  if (x > BigInt(exponentMax) << precision) return Number.POSITIVE_INFINITY;
  if (x < BigInt(exponentMin) << precision) return 0;
  return toDouble(...fixedExp(x));
}

export function exp(meter: Meter, x: number): number {
  if (Number.isNaN(x)) return x;
  if (x > exponentMax) return Number.POSITIVE_INFINITY;
  if (x < exponentMin) return 0;
  meter.spendSteps(callSteps);
  return expOf(toFixed(x));
}

export function log(meter: Meter, x: number): number {
  if (!(x > 0) || x === Number.POSITIVE_INFINITY) return Math.log(x);
  meter.spendSteps(callSteps);
  return toDouble(fixedLog(x));
}

export function log10(meter: Meter, x: number): number {
  if (!(x > 0) || x === Number.POSITIVE_INFINITY) return Math.log(x);
  meter.spendSteps(callSteps);
  return toDouble(divide(fixedLog(x), fixedLog(10), precision));
}

export function pow({ meter, isExact }: Interpreter, base: number, exponent: number): number {
  if (base === 1) return 1;
  if (exponent === 2) return base * base;
  if (exponent === 0.5 && base >= 0) return Math.sqrt(isExact ? Math.abs(base) : base);
  const isSpecial = base === 0 || !Number.isFinite(base) || !Number.isFinite(exponent);
  if (isSpecial || exponent === 0 || (base < 0 && !Number.isInteger(exponent))) {
    // Here `**` is exact and matches Lua, except that Lua defines -1 to an infinite power as 1 rather than NaN.
    return base === -1 && Math.abs(exponent) === Number.POSITIVE_INFINITY ? 1 : base ** exponent;
  }
  meter.spendSteps(2 * callSteps);
  const size = expOf(multiply(fixedLog(Math.abs(base)), toFixed(exponent), precision));
  return base < 0 && Math.abs(exponent % 2) === 1 ? -size : size;
}

/** Returns the sine and the cosine of an angle in radians. */
function turn(meter: Meter, x: number): readonly [bigint, bigint] {
  const isLarge = Math.abs(x) >= largeAngleMin;
  meter.spendSteps(isLarge ? largeAngleSteps : callSteps);
  const unit = isLarge ? largePrecision : precision;
  const angle = toFixed(x, unit);
  const quarter = pi(unit) >> 1n;
  const turns = (2n * angle + (angle < 0n ? -quarter : quarter)) / (2n * quarter);
  const rest = (angle - turns * quarter) >> (unit - precision);
  const [sine, cosine] = sineAndCosine(rest, precision);
  const quarters = Number(((turns % 4n) + 4n) % 4n);
  if (quarters === 0) return [sine, cosine];
  if (quarters === 1) return [cosine, -sine];
  return quarters === 2 ? [-sine, -cosine] : [-cosine, sine];
}

export function sin(meter: Meter, x: number): number {
  if (!Number.isFinite(x)) return Number.NaN;
  return Math.abs(x) < tinyMax ? x : toDouble(turn(meter, x)[0]);
}

export function cos(meter: Meter, x: number): number {
  return Number.isFinite(x) ? toDouble(turn(meter, x)[1]) : Number.NaN;
}

export function tan(meter: Meter, x: number): number {
  if (!Number.isFinite(x)) return Number.NaN;
  if (Math.abs(x) < tinyMax) return x;
  const [sine, cosine] = turn(meter, x);
  return toDouble(divide(sine, cosine, precision));
}

export function atan(meter: Meter, x: number): number {
  return atan2(meter, x, 1);
}

export function atan2(meter: Meter, y: number, x: number): number {
  const isSpecial = x === 0 || y === 0 || !Number.isFinite(x) || !Number.isFinite(y);
  if (isSpecial) return specialAngle(y, x);
  if (x > 0 && Math.abs(y / x) < tinyMax) return y / x;
  meter.spendSteps(2 * callSteps);
  const [circle, height, width] = [pi(precision), Math.abs(y), Math.abs(x)];
  const isSteep = height > width;
  const flat = arcTangent(isSteep ? ratio(width, height) : ratio(height, width), precision);
  const right = isSteep ? (circle >> 1n) - flat : flat;
  const angle = toDouble(x < 0 ? circle - right : right);
  return y < 0 ? -angle : angle;
}

/** Returns small / large in fixed point, for 0 < small <= large. */
function ratio(small: number, large: number): bigint {
  const [top, topPower] = split(small);
  const [bottom, bottomPower] = split(large);
  const shift = precision + BigInt(topPower - bottomPower);
  return shift >= 0n ? (top << shift) / bottom : (top >> -shift) / bottom;
}

/** Returns atan2 for zero, infinite or NaN arguments, where the result is a multiple of pi/4 or NaN. */
function specialAngle(y: number, x: number): number {
  if (Number.isNaN(x) || Number.isNaN(y)) return Number.NaN;
  const isLeft = x < 0 || Object.is(x, -0);
  const isBelow = y < 0 || Object.is(y, -0);
  let eighths = isLeft ? 4 : 0;
  const isFlat = y === 0 || (Number.isFinite(y) && !Number.isFinite(x));
  if (!isFlat) eighths = Number.isFinite(x) ? 2 : isLeft ? 3 : 1;
  const angle = toDouble((BigInt(eighths) * pi(precision)) / 4n);
  return isBelow ? -angle : angle;
}

export function asin(meter: Meter, x: number): number {
  if (!(Math.abs(x) <= 1)) return Number.NaN;
  if (Math.abs(x) < tinyMax) return x;
  if (Math.abs(x) === 1) return specialAngle(x, 0);
  meter.spendSteps(2 * callSteps);
  return toDouble(fixedArcSine(toFixed(x)));
}

export function acos(meter: Meter, x: number): number {
  if (!(Math.abs(x) <= 1)) return Number.NaN;
  if (x === 1) return 0;
  meter.spendSteps(2 * callSteps);
  const quarter = pi(precision) >> 1n;
  return toDouble(x === -1 ? 2n * quarter : quarter - fixedArcSine(toFixed(x)));
}

function fixedArcSine(sine: bigint): bigint {
  const cosine = squareRoot(one - multiply(sine, sine, precision), precision);
  return arcTangent(divide(sine, cosine, precision), precision);
}

/** Returns e^x and e^-x in fixed point, for |x| up to `hyperbolicMax`. */
function bothExponentials(meter: Meter, x: number): readonly [bigint, bigint] {
  meter.spendSteps(2 * callSteps);
  const [fraction, power] = fixedExp(toFixed(Math.abs(x)));
  const large = fraction << BigInt(power);
  const small = divide(one, large, precision);
  return x < 0 ? [small, large] : [large, small];
}

/** Above this value of x, e^-x is negligible compared with e^x. */
const hyperbolicMax = 40;

export function sinh(meter: Meter, x: number): number {
  if (Math.abs(x) < tinyMax || Number.isNaN(x)) return x;
  if (Math.abs(x) > hyperbolicMax) return Math.sign(x) * halfExp(meter, Math.abs(x));
  const [rising, falling] = bothExponentials(meter, x);
  return toDouble((rising - falling) >> 1n);
}

export function cosh(meter: Meter, x: number): number {
  if (Number.isNaN(x)) return x;
  if (Math.abs(x) > hyperbolicMax) return halfExp(meter, Math.abs(x));
  const [rising, falling] = bothExponentials(meter, x);
  return toDouble((rising + falling) >> 1n);
}

export function tanh(meter: Meter, x: number): number {
  if (Math.abs(x) < tinyMax || Number.isNaN(x)) return x;
  if (Math.abs(x) > hyperbolicMax) return Math.sign(x);
  const [rising, falling] = bothExponentials(meter, x);
  return toDouble(divide(rising - falling, rising + falling, precision));
}

function halfExp(meter: Meter, x: number): number {
  if (x > exponentMax + 1) return Number.POSITIVE_INFINITY;
  meter.spendSteps(callSteps);
  return expOf(toFixed(x) - logarithmOf2(precision));
}
