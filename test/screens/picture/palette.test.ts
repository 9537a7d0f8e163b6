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

/** The fraction of a term's colour that is mixed into the background of a log cell on the page. */
const tintShare = 0.14;

for (const [theme, panel, contrastMin, distanceMin] of [
  ['dark', rgbOf('#181b23'), 4.5, 20],
  ['light', rgbOf('#ffffff'), 4.5, 20],
  ['projector', rgbOf('#ffffff'), 7, 15],
] as const) {
  const { terms, edges, alert } = palettes[theme];

  test(`the ${theme} theme's colours for Raft terms and alerts have a contrast ratio of at least ${contrastMin} against their backgrounds`, () => {
    for (const colour of [...terms, alert].map(rgbOf)) {
      const tint = panel.map((value, at) =>
        Math.round(value + tintShare * ((colour[at] ?? 0) - value)),
      );
      for (const ground of [panel, tint as unknown as Rgb]) {
        assert.ok(contrast(colour, ground) >= contrastMin, `${colour} on ${ground}`);
      }
    }
  });

  test(`in the ${theme} theme, the colours of alerts and consecutive Raft terms are distinguishable with colour blindness`, () => {
    assertDistinct(terms.map(rgbOf), rgbOf(alert), distanceMin);
  });

  test(`in the ${theme} theme, the outline and fill colours of consecutive Raft terms are distinguishable with colour blindness`, () => {
    for (const edge of edges) assert.ok(contrast(rgbOf(edge), panel) >= 3, edge);
    for (const colours of [edges, termFills])
      assertDistinct(colours.map(rgbOf), rgbOf(alert), distanceMin);
  });

  test(`terms cycle through all colours of the ${theme} theme, and the style sheet contains each colour`, () => {
    assert.deepEqual(
      terms.map((_, at) => termColour(terms.length + at)),
      [...terms.keys()],
    );
    for (const colour of [...terms, ...edges, ...termFills, alert])
      assert.ok(termStyle.includes(colour), colour);
  });
}

test("text on a term's fill colour has a contrast of at least 7, enough for a projector", () => {
  for (const fill of termFills) assert.ok(contrast(rgbOf(fill), rgbOf(onTermFill)) >= 7, fill);
});
