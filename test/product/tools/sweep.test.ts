/** The rows of the benchmark's sweep, and how it judges them. peers.nightly.test.ts runs it. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allCommands } from '../../../src/core/kv/index.ts';
import { commandOf, sweepRows } from '../../../tools/peers/sweep-rows.ts';
import { judge, showsNoWork } from '../../../tools/peers/sweep-verdicts.ts';

test('the sweep has a row for every command of the command table, and for no other', () => {
  const names = [...allCommands()].map(({ name }) => name);
  assert.deepEqual(new Set(sweepRows.map(commandOf)), new Set(names));
});

test('the sweep takes a reply of nothing, of 0, or of an empty page of a scan as a sign of no work', () => {
  const [none, cursor] = [
    { type: 'array', items: [] },
    { type: 'bulk', bytes: '0' },
  ] as const;
  assert.ok(showsNoWork(none));
  assert.ok(showsNoWork({ type: 'integer', value: 0 }));
  assert.ok(showsNoWork({ type: 'array', items: [cursor, none] }));
  assert.ok(!showsNoWork({ type: 'array', items: [cursor, { type: 'bulk', bytes: 'a' }] }));
});

test('a call misses a goal of the sweep if it takes over 25 times as long as in Redis, or grows faster', () => {
  assert.deepEqual(judge([10, 1000], [1, 100]), { ratios: [10, 10], growsFaster: false, gap: 0.5 });
  assert.deepEqual(judge([50, 50], [1, 1]), { ratios: [50, 50], growsFaster: false, gap: 2 });
  assert.deepEqual(judge([2, 20], [1, 1]), { ratios: [2, 20], growsFaster: true, gap: 5 });
  assert.equal(judge([5, 5], [4, 1]).growsFaster, false);
});
