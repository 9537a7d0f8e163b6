import assert from 'node:assert/strict';
import { test } from 'node:test';
import { paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { bar } from '../../../src/screens/tui/text/bar.ts';

test('a countdown bar is filled in proportion to the remaining amount, and is empty only at zero', () => {
  assert.equal(paintPlain(bar(400, 400, 4)), '━━━━');
  assert.equal(paintPlain(bar(200, 400, 4)), '━━──');
  assert.equal(paintPlain(bar(150, 400, 4)), '━━──');
  assert.equal(paintPlain(bar(13, 400, 4)), '━───');
  assert.equal(paintPlain(bar(0, 400, 4)), '────');
});

test('a bar keeps its width even for negative, zero or out-of-range values', () => {
  for (const [left, total] of [
    [-5, 100],
    [500, 100],
    [0, 0],
    [99.9, 100],
  ] as const) {
    assert.equal(paintPlain(bar(left, total, 7)).length, 7);
  }
});
