import assert from 'node:assert/strict';
import { test } from 'node:test';
import { paletteFor, type Theme, themeFor } from '../../../src/screens/tui/terminal/theme.js';

type Rgb = readonly [number, number, number];

const black: Rgb = [0, 0, 0];
const white: Rgb = [255, 255, 255];

/** The first 16 colours as xterm defines them; nothing else is standard. */
const xterm16 = [
  ...['000000', 'cd0000', '00cd00', 'cdcd00', '0000ee', 'cd00cd', '00cdcd', 'e5e5e5'],
  ...['7f7f7f', 'ff0000', '00ff00', 'ffff00', '5c5cff', 'ff00ff', '00ffff', 'ffffff'],
].map((hex): Rgb => {
  const part = (at: number) => Number.parseInt(hex.slice(at, at + 2), 16);
  return [part(0), part(2), part(4)];
});

function cubeColour(number: number): Rgb {
  if (number >= 232) return Array(3).fill(8 + (number - 232) * 10) as unknown as Rgb;
  const at = number - 16;
  const level = (value: number) => (value === 0 ? 0 : 55 + value * 40);
  return [level(Math.floor(at / 36)), level(Math.floor(at / 6) % 6), level(at % 6)];
}

/** Returns the colour that an SGR parameter stands for, or null for the terminal's own. */
function colourOf(sgr: string): Rgb | null {
  if (sgr === '') return null;
  const cube = /^38;5;(\d+)$/.exec(sgr)?.[1];
  if (cube !== undefined) return cubeColour(Number(cube));
  const code = Number(sgr);
  return xterm16[code >= 90 ? code - 90 + 8 : code - 30] ?? null;
}

const linear = (rgb: Rgb) =>
  rgb.map((value) => {
    const share = value / 255;
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
  }) as unknown as Rgb;

const luminance = ([red, green, blue]: Rgb) => 0.2126 * red + 0.7152 * green + 0.0722 * blue;

/** The contrast ratio of WCAG, from 1 to 21. Inverse text has the same one. */
function contrast(one: Rgb, other: Rgb): number {
  const [low = 0, high = 0] = [one, other]
    .map((rgb) => luminance(linear(rgb)))
    .sort((a, b) => a - b);
  return (high + 0.05) / (low + 0.05);
}

for (const [theme, background] of [
  ['dark', black],
  ['light', white],
] as const) {
  for (const depth of [4, 8, 24]) {
    test(`each colour of the ${theme} theme can be read in ${depth} bits`, () => {
      const { terms, alert, quiet } = paletteFor(theme, depth);
      for (const sgr of [...terms, alert, quiet]) {
        const colour = colourOf(sgr);
        if (colour) assert.ok(contrast(colour, background) >= 4.5, `${sgr} on ${background}`);
      }
    });
  }
}

/** What people without one kind of cones see (Machado, Oliveira and Fernandes 2009), in linear light. */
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

/** Translates linear light to CIELAB, where distances are those that people see. */
function toLab(rgb: Rgb): Rgb {
  const [red, green, blue] = rgb;
  const curve = (value: number) => (value > 0.008856 ? Math.cbrt(value) : 7.787 * value + 16 / 116);
  const x = curve((0.4124 * red + 0.3576 * green + 0.1805 * blue) / 0.95047);
  const y = curve(luminance(rgb));
  const z = curve((0.0193 * red + 0.1192 * green + 0.9505 * blue) / 1.08883);
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
}

/** A difference of 2.3 is just noticeable beside each other. */
const differenceMin = 20;

for (const theme of ['dark', 'light'] as const) {
  for (const [vision, matrix] of Object.entries(visions)) {
    test(`the six terms of the ${theme} theme and its alert differ with ${vision} vision`, () => {
      const { terms, alert } = paletteFor(theme, 8);
      assert.equal(new Set(terms).size, 6);
      const seen = [...terms, alert].map((sgr) => {
        const [red, green, blue] = linear(colourOf(sgr) ?? black);
        const cones = matrix.map(([a, b, c]) => a * red + b * green + c * blue);
        return toLab(cones.map((value) => Math.max(0, Math.min(value, 1))) as unknown as Rgb);
      });
      seen.forEach((one, at) => {
        for (const other of seen.slice(at + 1)) {
          const difference = Math.hypot(...one.map((value, axis) => value - (other[axis] ?? 0)));
          assert.ok(difference >= differenceMin, `${terms[at]}: ${difference}`);
        }
      });
    });
  }
}

test('the theme follows the background, and COLORFGBG where the terminal does not answer', () => {
  const cases: readonly (readonly [Theme, ...Parameters<typeof themeFor>])[] = [
    ['light', [1, 1, 1], undefined],
    ['light', [0.99, 0.96, 0.89], '15;0'],
    ['dark', [0, 0.17, 0.21], '0;15'],
    ['light', null, '0;15'],
    ['light', null, '0;default;7'],
    ['dark', null, '15;0'],
    ['dark', null, '15;8'],
    ['dark', null, undefined],
  ];
  for (const [theme, ...known] of cases) assert.equal(themeFor(...known), theme, String(known));
});
