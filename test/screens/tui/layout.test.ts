import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  allocateRows,
  columnsMin,
  evenShares,
  isTooSmall,
  rowsMin,
} from '../../../src/screens/tui/layout/layout.js';

test('the minimum terminal size is exactly 60x15', () => {
  assert.equal(isTooSmall({ columns: columnsMin, rows: rowsMin }), false);
  assert.equal(isTooSmall({ columns: columnsMin - 1, rows: 100 }), true);
  assert.equal(isTooSmall({ columns: 200, rows: rowsMin - 1 }), true);
});

test('allocateRows gives panels their requested heights in request order, and a later request can enlarge a panel that already has rows', () => {
  const heightsIn = (rows: number) => [
    ...allocateRows(rows, [
      ['a', 2],
      ['b', 1],
      ['a', 6],
      ['b', 5],
      ['a', 3],
    ]).values(),
  ];
  assert.deepEqual(heightsIn(2), [2]);
  assert.deepEqual(heightsIn(3), [2, 1]);
  assert.deepEqual(heightsIn(7), [6, 1]);
  assert.deepEqual(heightsIn(20), [6, 5]);
});

test('allocateRows skips a panel whose requested height does not fit, and still gives rows to a later, smaller panel', () => {
  assert.deepEqual(
    [
      ...allocateRows(5, [
        ['a', 9],
        ['b', 4],
      ]),
    ],
    [['b', 4]],
  );
});

test('allocateRows gives the remaining rows to a panel whose requested height does not fit, provided that they reach its minimum', () => {
  assert.equal(allocateRows(5, [['a', 9, 3]]).get('a'), 5);
  assert.equal(allocateRows(2, [['a', 9, 3]]).size, 0);
});

test('evenShares splits a total into parts that differ by at most one', () => {
  assert.deepEqual(evenShares(80, 3), [26, 27, 27]);
  assert.deepEqual(evenShares(5, 0), []);
});
