import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  onTermFill,
  palettes,
  termColour,
  termFills,
  termStyle,
} from '../../../src/screens/picture/index.js';
import { assertDistinct, contrast, type Rgb, rgbOf } from './colour-vision.js';

/** The share of a term's colour in the background of a log cell on the page. */
const tintShare = 0.14;

for (const [theme, panel, contrastMin, distanceMin] of [
  ['dark', rgbOf('#181b23'), 4.5, 20],
  ['light', rgbOf('#ffffff'), 4.5, 20],
  ['projector', rgbOf('#ffffff'), 7, 15],
] as const) {
  const { terms, edges, alert } = palettes[theme];

  test(`${theme} colours have a contrast of ${contrastMin}, also on their own tint`, () => {
    for (const colour of [...terms, alert].map(rgbOf)) {
      const tint = panel.map((value, at) =>
        Math.round(value + tintShare * ((colour[at] ?? 0) - value)),
      );
      for (const ground of [panel, tint as unknown as Rgb]) {
        assert.ok(contrast(colour, ground) >= contrastMin, `${colour} on ${ground}`);
      }
    }
  });

  test(`neighbouring ${theme} terms and the red are ${distanceMin} apart for colour-blind users`, () => {
    assertDistinct(terms.map(rgbOf), rgbOf(alert), distanceMin);
  });

  test(`${theme} outlines have a contrast of 3, and outlines and fills differ for colour-blind users`, () => {
    for (const edge of edges) assert.ok(contrast(rgbOf(edge), panel) >= 3, edge);
    for (const colours of [edges, termFills])
      assertDistinct(colours.map(rgbOf), rgbOf(alert), distanceMin);
  });

  test(`terms cycle through all ${theme} colours, which are in the style sheet`, () => {
    assert.deepEqual(
      terms.map((_, at) => termColour(terms.length + at)),
      [...terms.keys()],
    );
    for (const colour of [...terms, ...edges, ...termFills, alert])
      assert.ok(termStyle.includes(colour), colour);
  });
}

test('text on the fill of a term has the contrast that a projector needs', () => {
  for (const fill of termFills) assert.ok(contrast(rgbOf(fill), rgbOf(onTermFill)) >= 7, fill);
});
