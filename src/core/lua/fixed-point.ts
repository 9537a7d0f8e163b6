/**
 * Elementary functions in fixed point, where the bigint n represents n / 2^precision. Results have far more correct
 * bits than a double, so exact-math.ts can round them to the nearest double.
 */

export function multiply(left: bigint, right: bigint, precision: bigint): bigint {
  return (left * right) >> precision;
}

export function divide(left: bigint, right: bigint, precision: bigint): bigint {
  return (left << precision) / right;
}

/** Returns e^x for a small x, by Taylor's series. */
export function exponential(x: bigint, precision: bigint): bigint {
  let term = 1n << precision;
  let sum = term;
  for (let count = 1n; term !== 0n && term !== -1n; count += 1n) {
    term = multiply(term, x, precision) / count;
    sum += term;
  }
  return sum;
}

/** Returns the logarithm of a number near 1, as 2 atanh((x - 1) / (x + 1)). */
export function logarithm(x: bigint, precision: bigint): bigint {
  const one = 1n << precision;
  return 2n * oddSeries(divide(x - one, x + one, precision), 1n, precision);
}

/** Returns the arc tangent. The angle is halved four times first, so that the series converges quickly. */
export function arcTangent(x: bigint, precision: bigint): bigint {
  const one = 1n << precision;
  let [small, halvings] = [x, 0n];
  for (; halvings < 4n; halvings += 1n) {
    const hypotenuse = squareRoot(one + multiply(small, small, precision), precision);
    small = divide(small, one + hypotenuse, precision);
  }
  return oddSeries(small, -1n, precision) << halvings;
}

/** Sums the Taylor series of atan(x) if `sign` is -1, or of atanh(x) if it is 1. */
function oddSeries(x: bigint, sign: bigint, precision: bigint): bigint {
  const square = sign * multiply(x, x, precision);
  let [power, sum] = [x, x];
  for (let divisor = 3n; power !== 0n && power !== -1n; divisor += 2n) {
    power = multiply(power, square, precision);
    sum += power / divisor;
  }
  return sum;
}

/** Returns the sine and the cosine of a small angle. */
export function sineAndCosine(x: bigint, precision: bigint): readonly [bigint, bigint] {
  const sums = [0n, 0n];
  let term = 1n << precision;
  for (let count = 0; term !== 0n && term !== -1n; count += 1) {
    const sign = count % 4 < 2 ? 1n : -1n;
    sums[count % 2] = (sums[count % 2] as bigint) + sign * term;
    term = multiply(term, x, precision) / BigInt(count + 1);
  }
  return [sums[1] as bigint, sums[0] as bigint];
}

/** Returns the square root by Newton's method, starting from an overestimate. */
export function squareRoot(x: bigint, precision: bigint): bigint {
  const square = x << precision;
  if (square === 0n) return 0n;
  let root = 1n << BigInt(Math.ceil(square.toString(2).length / 2));
  for (;;) {
    const next = (root + square / root) >> 1n;
    if (next >= root) return root;
    root = next;
  }
}

const circles = new Map<bigint, bigint>();
const doublings = new Map<bigint, bigint>();

/** Returns pi, by Machin's formula. */
export function pi(precision: bigint): bigint {
  return remembered(circles, precision, () => {
    const one = 1n << precision;
    return 16n * oddSeries(one / 5n, -1n, precision) - 4n * oddSeries(one / 239n, -1n, precision);
  });
}

export function logarithmOf2(precision: bigint): bigint {
  return remembered(
    doublings,
    precision,
    () => 2n * oddSeries((1n << precision) / 3n, 1n, precision),
  );
}

/** Computes a constant such as pi once per precision. The cache stays small, as only a few precisions are used. */
function remembered(known: Map<bigint, bigint>, precision: bigint, compute: () => bigint): bigint {
  const value = known.get(precision) ?? compute();
  known.set(precision, value);
  return value;
}
