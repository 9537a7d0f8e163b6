/** Tests the limits on parsed JSON. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { excessIn } from '../../../src/core/base/index.ts';

test('parsed JSON may reach each limit, but not exceed it', () => {
  const limits = { depthMax: 2, itemsMax: 3, textLengthMax: 4 };
  for (const [value, excess] of [
    [{ a: ['four', null, 2 ** 53 - 1], b: true, c: {} }, null],
    [[1, ['five.']], 'a text of more than 4 characters'],
    [[-(2 ** 53)], 'the oversized number -9007199254740992'],
    [[{ a: [] }], 'more than 2 levels of nesting'],
    [{ a: 1, b: 2, c: 3, d: 4 }, 'a list of more than 3 items'],
  ] as const)
    assert.equal(excessIn(value, limits), excess);
});
