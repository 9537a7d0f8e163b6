/**
 * Deterministic sine, cosine and arcsine, built only from basic arithmetic and square roots. The functions of Math may
 * differ in the last bit between runtime versions, and nodes would then store different distances. The polynomials come
 * from fdlibm.
 */

const twoOverPi = 0.6366197723675814;
/** pi/2, split into two parts. The high part has few enough bits that its small multiples are exact. */
const halfPiHigh = 1.5707963267341256;
const halfPiLow = 6.077100506506192e-11;

const sineTerms = [
  -0.16666666666666632, 0.00833333333332249, -0.0001984126982985795, 0.0000027557313707070068,
  -2.5050760253406863e-8, 1.58969099521155e-10,
] as const;
const cosineTerms = [
  0.0416666666666666, -0.001388888888887411, 0.00002480158728947673, -2.7557314351390663e-7,
  2.087572321298175e-9, -1.1359647557788195e-11,
] as const;
const arcsineNumerator = [
  0.16666666666666666, -0.3255658186224009, 0.20121253213486293, -0.04005553450067941,
  0.0007915349942898145, 0.00003479331075960212,
] as const;
const arcsineDenominator = [
  1, -2.403394911734414, 2.0209457602335057, -0.6882839716054533, 0.07703815055590194,
] as const;

/** Evaluates a polynomial at `x`. The constant coefficient comes first. */
function polynomial(x: number, coefficients: readonly number[]): number {
  return coefficients.reduceRight((sum, coefficient) => sum * x + coefficient, 0);
}

/** Returns sin(angle + quartersAhead * pi/2), after reducing the angle to the range -pi/4 to pi/4. */
function sineOf(angle: number, quartersAhead: number): number {
  const quarters = Math.round(angle * twoOverPi);
  const rest = angle - quarters * halfPiHigh - quarters * halfPiLow;
  const square = rest * rest;
  const turn = (((quarters + quartersAhead) % 4) + 4) % 4;
  const value =
    turn % 2 === 0
      ? rest + rest * square * polynomial(square, sineTerms)
      : 1 - square / 2 + square * square * polynomial(square, cosineTerms);
  return turn < 2 ? value : -value;
}

/** Returns the sine of `angle`, which is in radians and must be within a few multiples of 2 pi. */
export function sine(angle: number): number {
  return sineOf(angle, 0);
}

export function cosine(angle: number): number {
  return sineOf(angle, 1);
}

/** Returns the arcsine of `x` in radians. `x` must be between 0 and 1. */
export function arcsine(x: number): number {
  const isSmall = x < 0.5;
  const square = isSmall ? x * x : (1 - x) / 2;
  const factor =
    (square * polynomial(square, arcsineNumerator)) / polynomial(square, arcsineDenominator);
  if (isSmall) return x + x * factor;
  const root = Math.sqrt(square);
  return Math.PI / 2 - 2 * (root + root * factor);
}
