import assert from 'node:assert/strict';
import { test } from 'node:test';
import { palettes, termFills } from '../../../src/screens/picture/index.ts';
import { coloursFor, type Theme, themeFor } from '../../../src/screens/tui/terminal/theme.ts';
import { assertDistinct, contrast, type Rgb, rgbOf } from '../picture/colour-vision.ts';

/** The first 16 colours as xterm defines them. No standard specifies their values. */
const xterm16 = [
  ...['000000', 'cd0000', '00cd00', 'cdcd00', '0000ee', 'cd00cd', '00cdcd', 'e5e5e5'],
  ...['7f7f7f', 'ff0000', '00ff00', 'ffff00', '5c5cff', 'ff00ff', '00ffff', 'ffffff'],
].map(rgbOf);

function cubeColour(number: number): Rgb {
  if (number >= 232) return Array(3).fill(8 + (number - 232) * 10) as unknown as Rgb;
  const at = number - 16;
  const level = (value: number) => (value === 0 ? 0 : 55 + value * 40);
  return [level(Math.floor(at / 36)), level(Math.floor(at / 6) % 6), level(at % 6)];
}

/** Returns the colour that an SGR parameter stands for. */
function colourOf(sgr = ''): Rgb {
  const [code = 0, mode, first = 0, green = 0, blue = 0] = sgr.split(';').map(Number);
  if (mode === 2) return [first, green, blue];
  if (mode === 5) return cubeColour(first);
  return xterm16[code >= 90 ? code - 90 + 8 : code - 30] ?? assert.fail(`no colour: ${sgr}`);
}

function assertLegible(sgr: string | undefined, ground: Rgb, contrastMin = 4.5): void {
  const ratio = contrast(colourOf(sgr), ground);
  assert.ok(ratio >= contrastMin, `${sgr} on ${ground}: ${ratio}`);
}

for (const [theme, ground, xtermGround] of [
  ['dark', rgbOf('#1e1e1e'), rgbOf('#000000')],
  ['light', rgbOf('#ffffff'), rgbOf('#ffffff')],
] as const) {
  for (const depth of [8, 24]) {
    const { terms, alert, neutral, tones } = coloursFor(theme, depth);

    test(`the ${theme} theme's text has enough contrast in ${depth}-bit colour, also on filled backgrounds`, () => {
      for (const { text } of [...terms, alert]) assertLegible(text, ground);
      for (const text of [tones.quiet, tones.good, tones.accent]) assertLegible(text, ground);
      const fills = [
        ...terms.flatMap(({ solid, dim }) => [solid, dim]),
        ...(theme === 'light' ? terms.map(({ tint }) => tint) : []),
        ...[alert.soft, neutral.soft, neutral.dim],
      ];
      for (const fill of fills) {
        assert.ok(fill);
        assertLegible(fill[1], colourOf(fill[0]));
      }
    });

    test(`the background colours that distinguish Raft terms are bright and colour-blind safe (${theme} theme, ${depth}-bit colour)`, () => {
      const fills = terms.map(({ solid }) => colourOf(solid?.[0]));
      // The background colours of terms must be bright, because a dark amber looks brown or olive.
      for (const fill of fills) assert.ok(contrast(fill, [0, 0, 0]) >= 7, String(fill));
      assertDistinct(fills, colourOf(alert.text), 15);
    });

    test(`colour-blind users can tell consecutive Raft terms apart from each other and from alerts (${theme} theme, ${depth}-bit colour)`, () => {
      assert.equal(terms.length, palettes[theme].terms.length);
      assertDistinct(
        terms.map(({ text }) => colourOf(text)),
        colourOf(alert.text),
        theme === 'dark' ? 20 : 15,
      );
    });
  }

  test(`in true colour, the ${theme} theme uses the same colours as the web page`, () => {
    const { terms, alert } = coloursFor(theme, 24);
    assert.deepEqual(
      terms.map(({ text }) => colourOf(text)),
      palettes[theme].terms.map(rgbOf),
    );
    assert.deepEqual(
      terms.map(({ solid }) => colourOf(solid?.[0])),
      termFills.map(rgbOf),
    );
    assert.deepEqual(colourOf(alert.text), rgbOf(palettes[theme].alert));
  });

  test(`with 16 colours, the ${theme} theme's term colours are legible and differ between consecutive terms`, () => {
    const { terms, alert } = coloursFor(theme, 4);
    // The threshold is 4.4 because the brighter of xterm's two blues falls just short of 4.5 on
    // black.
    for (const { text } of [...terms, alert]) assertLegible(text, xtermGround, 4.4);
    for (const [at, term] of terms.entries()) assert.notDeepEqual(term, terms.at(at - 1));
  });
}

test("the theme follows the terminal's reported background colour, and falls back to COLORFGBG", () => {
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
