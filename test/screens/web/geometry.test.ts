/** Tests the geometry of the page, on which the tests of its layout rely too. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  bisector,
  boxesMeet,
  crossingShare,
  distanceToBox,
  grown,
  isInside,
  movedInto,
  nearestOn,
  sharesIn,
  shifted,
  towards,
} from '../../../src/screens/web/page/motion/geometry.ts';

const at = (x: number, y: number) => ({ x, y });
const line = (x: number, y: number, toX: number, toY: number) => ({
  from: at(x, y),
  to: at(toX, toY),
});
/** It reaches from 6 to 14 across, and from 18 to 22 down. */
const box = { x: 10, y: 20, width: 8, height: 4 };

test('points along and beside a slanted line are where a right triangle with the sides 3, 4 and 5 puts them', () => {
  const slant = line(1, 2, 13, 18);
  assert.deepEqual(towards(slant.from, slant.to, 5), at(4, 6));
  assert.deepEqual(towards(slant.from, slant.from, 5), slant.from);
  assert.deepEqual(shifted(slant, 5), line(-3, 5, 9, 21));
  assert.deepEqual(bisector(slant, 5), line(11, 7, 3, 13));
  assert.deepEqual(
    [at(8, 3), at(-9, 0), at(30, 30)].map((one) => nearestOn(slant, one)),
    [at(4, 6), slant.from, slant.to],
  );
  const others = [line(8, 3, 0, 9), line(8, 3, 4, 6), line(12, 0, 8, 3), line(0, 30, 40, 30)];
  assert.deepEqual(
    others.map((one) => crossingShare(slant, one)),
    [0.25, 0.25, null, null],
  );
});

test('whether two boxes meet, whether one is inside the other, and how far they are agrees with their edges', () => {
  const clamp = (value: number, low: number, high: number) => Math.min(high, Math.max(low, value));
  for (let x = 4; x <= 16; x += 1) {
    for (let y = 16; y <= 24; y += 1) {
      const small = grown({ x, y, width: 1, height: 1 }, 0.5);
      const [insideX, insideY] = [clamp(x, 7, 13), clamp(y, 19, 21)];
      const moved = movedInto(small, box);
      assert.equal(boxesMeet(small, box), x > 5 && x < 15 && y > 17 && y < 23);
      assert.equal(isInside(small, box), x === insideX && y === insideY);
      assert.equal(
        distanceToBox(small, box),
        Math.hypot(x - clamp(x, 6, 14), y - clamp(y, 18, 22)),
      );
      assert.ok(isInside(moved, box) && Math.hypot(moved.x - insideX, moved.y - insideY) < 0.1);
    }
  }
});

test('a line is clipped to the part that is inside a box', () => {
  const lines = [
    line(2, 19, 18, 19),
    line(7, 24, 7, 8),
    line(2, 17, 18, 25),
    line(4, 16, 20, 24),
    line(7, 19, 8, 21),
    line(0, 20, 8, 12),
    line(0, 17, 20, 17),
  ];
  assert.deepEqual(
    lines.map((one) => sharesIn(one, box)),
    [[0.25, 0.75], [0.125, 0.375], [0.25, 0.625], [0.25, 0.625], [0, 1], null, null],
  );
});
