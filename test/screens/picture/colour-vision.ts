/** Measures the contrast of colours, and how far apart they look with colour blindness. */

import assert from 'node:assert/strict';

export type Rgb = readonly [number, number, number];

export function rgbOf(hex: string): Rgb {
  const [red = 0, green = 0, blue = 0] = Buffer.from(hex.replace('#', ''), 'hex');
  return [red, green, blue];
}

const linear = (rgb: Rgb) =>
  rgb.map((value) => {
    const share = value / 255;
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
  }) as unknown as Rgb;

const luminance = ([red, green, blue]: Rgb) => 0.2126 * red + 0.7152 * green + 0.0722 * blue;

/** Returns the WCAG contrast ratio, from 1 to 21. The order of the two colours does not matter. */
export function contrast(one: Rgb, other: Rgb): number {
  const [low = 0, high = 0] = [one, other]
    .map((rgb) => luminance(linear(rgb)))
    .sort((a, b) => a - b);
  return (high + 0.05) / (low + 0.05);
}

/**
 * Matrices that simulate each kind of colour blindness in linear RGB (Machado, Oliveira and
 * Fernandes 2009).
 */
const visions: Readonly<Record<string, readonly Rgb[]>> = {
  usual: [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protanopia: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deuteranopia: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritanopia: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
};

/** Converts linear RGB to CIELAB, in which distance approximates perceived difference. */
function toLab(rgb: Rgb): Rgb {
  const [red, green, blue] = rgb;
  const curve = (value: number) => (value > 0.008856 ? Math.cbrt(value) : 7.787 * value + 16 / 116);
  const x = curve((0.4124 * red + 0.3576 * green + 0.1805 * blue) / 0.95047);
  const y = curve(luminance(rgb));
  const z = curve((0.0193 * red + 0.1192 * green + 0.9505 * blue) / 1.08883);
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
}

function seenWith(matrix: readonly Rgb[], colour: Rgb): Rgb {
  const [red, green, blue] = linear(colour);
  const cones = matrix.map(([a, b, c]) => Math.max(0, Math.min(a * red + b * green + c * blue, 1)));
  return toLab(cones as unknown as Rgb);
}

/**
 * Asserts that, for every kind of colour vision, each term's colour differs from the next term's
 * (wrapping around) and from the alert colour. `distanceMin` is a distance in CIELAB, where 2.3 is
 * just noticeable.
 */
export function assertDistinct(terms: readonly Rgb[], alert: Rgb, distanceMin: number): void {
  for (const [vision, matrix] of Object.entries(visions)) {
    for (const [at, term] of terms.entries()) {
      for (const other of [terms[(at + 1) % terms.length] ?? term, alert]) {
        const [one, two] = [seenWith(matrix, term), seenWith(matrix, other)];
        const distance = Math.hypot(...one.map((value, axis) => value - (two[axis] ?? 0)));
        assert.ok(distance >= distanceMin, `${vision}: ${term} is ${distance} from ${other}`);
      }
    }
  }
}
