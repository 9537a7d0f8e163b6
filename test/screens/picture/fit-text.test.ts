/** Tests how texts are cut and wrapped when their room runs out. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cut, cutStart, wrap, wrapIndented } from '../../../src/screens/picture/index.ts';

test('a text that fits exactly is neither cut nor wrapped, and nothing fits into no columns', () => {
  for (const [columns, ...expected] of [
    [5, 'ab cd', 'ab cd', ['ab cd']],
    [4, 'ab …', '… cd', ['ab', 'cd']],
    [1, '…', '…', ['a', 'b', 'c', 'd']],
    [0, '', '', []],
  ] as const) {
    assert.deepEqual(
      [cut('ab cd', columns), cutStart('ab cd', columns), wrap('ab cd', columns, 9)],
      expected,
    );
  }
});

test('an indented text keeps its words even if the indent fills the line', () => {
  assert.deepEqual(wrapIndented('ab cd', '  ', 2), ['  ab', '  cd']);
});
