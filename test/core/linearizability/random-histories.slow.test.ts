/**
 * Tests the linearizability checker on random histories, against the reference in brute-force.ts.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/prng.ts';
import { judge } from '../../../src/core/linearizability/index.ts';
import { all, bounds, checkerAccepts, testAgainstBruteForce } from './brute-force-tests.ts';
import {
  drawExpiringHistory,
  drawHistory,
  type HistorySettings,
  mutate,
} from './random-histories.ts';

const large: readonly (readonly [name: string, settings: HistorySettings])[] = [
  ['all operation types', { operations: 400, processes: 8, unknownChance: 0.02, kinds: all }],
  [
    'a register',
    { operations: 400, processes: 8, unknownChance: 0.1, kinds: ['get', 'set', 'del'] },
  ],
  [
    'a counter',
    { operations: 400, processes: 8, unknownChance: 0.1, kinds: ['get', 'incr', 'del'] },
  ],
  ['a single client', { operations: 400, processes: 1, unknownChance: 0.05, kinds: all }],
];

for (const [name, settings] of large) {
  test(`the linearizability checker accepts randomly generated valid histories: ${name}`, () => {
    for (let seed = 1; seed <= 25; seed += 1) {
      const history = drawHistory(new Prng(seed), settings);
      assert.ok(checkerAccepts(history), `seed ${seed}`);
    }
  });
}

testAgainstBruteForce(1);

test('the linearizability checker accepts valid histories of 1,000 operations on an expiring key without giving up', () => {
  for (let seed = 1; seed <= 25; seed += 1) {
    const history = drawExpiringHistory(new Prng(seed), 1000);
    assert.ok(checkerAccepts(history), `seed ${seed}`);
  }
});

test("the linearizability checker's counterexample is a non-linearizable subset of the history", () => {
  let violations = 0;
  for (let seed = 1; seed <= 200; seed += 1) {
    const prng = new Prng(seed);
    const settings = { operations: 30, processes: 4, unknownChance: 0.1, kinds: all };
    const history = mutate(prng, drawHistory(prng, settings));
    const verdict = judge(history, bounds);
    if (verdict.type !== 'NOT linearizable') continue;
    violations += 1;
    assert.equal(judge(verdict.operations, bounds).type, 'NOT linearizable', `seed ${seed}`);
    for (const operation of verdict.operations) assert.ok(history.includes(operation));
  }
  assert.ok(violations > 50, String(violations));
});
