import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  onTermFill,
  palettes,
  termColour,
  termFills,
  termStyle,
} from '../../../src/screens/picture/index.ts';
import { assertDistinct, contrast, type Rgb, rgbOf } from './colour-vision.ts';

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

  test(`Raft terms are assigned the ${theme} theme's colours in rotation, and the style sheet defines every colour`, () => {
    assert.deepEqual(
      terms.map((_, at) => termColour(terms.length + at)),
      [...terms.keys()],
    );
    for (const colour of [...terms, ...edges, ...termFills, alert])
      assert.ok(termStyle.includes(colour), colour);
  });
}

test('text has a contrast ratio of at least 7 on every background colour that marks a Raft term', () => {
  for (const fill of termFills) assert.ok(contrast(rgbOf(fill), rgbOf(onTermFill)) >= 7, fill);
});
