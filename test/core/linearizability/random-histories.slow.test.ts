/**
 * Tests the linearizability checker on random histories, against the reference in brute-force.ts.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/prng.js';
import { expiriesOf } from '../../../src/core/linearizability/expiries.js';
import { judge, type Operation } from '../../../src/core/linearizability/index.js';
import { search } from '../../../src/core/linearizability/search.js';
import { isLinearizable } from './brute-force.js';
import {
  drawExpiringHistory,
  drawHistory,
  type HistorySettings,
  mutate,
} from './random-histories.js';

const bounds = { configurationsMax: 1_000_000, isOverdue: () => false };
const all = ['get', 'get', 'set', 'cas', 'del', 'incr', 'append'] as const;

function checkerAccepts(history: readonly Operation[]): boolean {
  const verdict = judge(history, bounds);
  assert.notEqual(verdict.type, 'unknown');
  return verdict.type === 'linearizable';
}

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

test('the linearizability checker agrees with brute force on thousands of small histories', () => {
  const tally = { linearizable: 0, violated: 0 };
  for (let seed = 1; seed <= 6000; seed += 1) {
    const prng = new Prng(seed);
    const settings: HistorySettings = {
      operations: prng.between(2, 8),
      processes: prng.between(1, 5),
      unknownChance: prng.pick([0, 0.2, 0.5]),
      kinds: prng.pick([all, ['get', 'set'], ['get', 'set', 'del'], ['get', 'incr', 'append']]),
    };
    let history = drawHistory(prng, settings);
    for (let changes = prng.below(3); changes > 0; changes -= 1) history = mutate(prng, history);
    const expected = isLinearizable(history);
    assert.equal(checkerAccepts(history), expected, `seed ${seed}`);
    if (expected) tally.linearizable += 1;
    else tally.violated += 1;
  }
  // Both verdicts must occur often.
  assert.ok(tally.linearizable > 1500 && tally.violated > 1500, JSON.stringify(tally));
});

test('the linearizability checker agrees with brute force when some operations may not have happened', () => {
  const tally = { linearizable: 0, violated: 0 };
  for (let seed = 1; seed <= 4000; seed += 1) {
    const prng = new Prng(seed);
    const settings: HistorySettings = {
      operations: prng.between(3, 8),
      processes: prng.between(1, 5),
      unknownChance: prng.pick([0, 0.2]),
      kinds: prng.pick([all, ['get', 'set'], ['get', 'set', 'del'], ['get', 'incr', 'append']]),
    };
    const history = mutate(prng, drawHistory(prng, settings));
    const optional = history.filter(({ ok }) => ok === true && prng.chance(0.4));
    const others = history.filter((operation) => !optional.includes(operation));
    const expected = isLinearizable(history, new Set(optional))
      ? 'linearizable'
      : 'NOT linearizable';
    const { verdict } = search(others, bounds, optional);
    assert.equal(verdict, expected, `seed ${seed}`);
    tally[expected === 'linearizable' ? 'linearizable' : 'violated'] += 1;
  }
  assert.ok(tally.linearizable > 1000 && tally.violated > 500, JSON.stringify(tally));
});

test('the linearizability checker agrees with brute force on histories with expiring keys', () => {
  const tally = { linearizable: 0, violated: 0 };
  for (let seed = 1; seed <= 4000; seed += 1) {
    const prng = new Prng(seed);
    const drawn = drawExpiringHistory(prng, prng.between(2, 5));
    const history = prng.chance(0.5) ? drawn : mutate(prng, drawn);
    const expected = isLinearizable([...history, ...expiriesOf(history)]);
    assert.equal(checkerAccepts(history), expected, `seed ${seed}`);
    if (history === drawn) assert.ok(expected, `seed ${seed}`);
    tally[expected ? 'linearizable' : 'violated'] += 1;
  }
  assert.ok(tally.violated > 500, JSON.stringify(tally));
});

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
