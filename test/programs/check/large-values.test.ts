/** Tests the short placeholders that stand for large values in a recorded history of operations. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  nameLargeValue,
  toSentValue,
  toShortValue,
} from '../../../src/programs/check/large-values.ts';

const bytes = 300_001;
const name = nameLargeValue('v17', bytes);
const sent = toSentValue(name);

test('a large test value is recorded as a short placeholder for the linearizability checker', () => {
  assert.equal(sent.length, bytes);
  assert.equal(toShortValue(sent), name);
});

test('small values are not abbreviated in the history that the linearizability checker reads', () => {
  for (const value of ['', 'v17', 'x'.repeat(2000)]) {
    assert.equal(toSentValue(value), value);
    assert.equal(toShortValue(value), value);
  }
});

const partBytes = 100_000;
const parts = [0, 1, 2].map((at) => sent.slice(at * partBytes, (at + 1) * partBytes));
const other = toSentValue(nameLargeValue('v18', bytes));
const damaged: readonly (readonly [name: string, value: string])[] = [
  ['a part is missing', sent.slice(partBytes)],
  ['the end is missing', sent.slice(0, -1)],
  ['two parts are exchanged', [parts[0], parts[2], parts[1], sent.slice(-1)].join('')],
  ['a part belongs to another value', sent.slice(0, partBytes) + other.slice(partBytes)],
  ['the first byte is changed', `w${sent.slice(1)}`],
];

for (const [what, value] of damaged) {
  test(`corruption of a large value stays detectable after the value is abbreviated for the linearizability checker: ${what}`, () => {
    const shown = toShortValue(value);
    assert.ok(shown.length < 100);
    assert.doesNotMatch(shown, /^v\d+(\*\d+)?$/);
  });
}
