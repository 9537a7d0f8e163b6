import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  allocateRows,
  columnsMin,
  evenShares,
  isTooSmall,
  rowsMin,
} from '../../../src/screens/tui/layout/layout.ts';

test('the minimum terminal size is exactly 60x15', () => {
  assert.equal(isTooSmall({ columns: columnsMin, rows: rowsMin }), false);
  assert.equal(isTooSmall({ columns: columnsMin - 1, rows: 100 }), true);
  assert.equal(isTooSmall({ columns: 200, rows: rowsMin - 1 }), true);
});

test('screen rows are allocated to panels in priority order until none are left', () => {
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

test('a panel that is too tall for the screen is skipped, and a shorter one after it is still placed', () => {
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

test('a panel that is too tall shrinks to the available rows, but not below its minimum height', () => {
  assert.equal(allocateRows(5, [['a', 9, 3]]).get('a'), 5);
  assert.equal(allocateRows(2, [['a', 9, 3]]).size, 0);
});

test('evenShares splits a total into parts that differ by at most one', () => {
  assert.deepEqual(evenShares(80, 3), [26, 27, 27]);
  assert.deepEqual(evenShares(5, 0), []);
});
