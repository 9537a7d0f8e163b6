/** The comparisons of the linearizability checker with brute-force.ts, which the quick and the slow tier share. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/prng.ts';
import { expiriesOf } from '../../../src/core/linearizability/expiries.ts';
import { judge, type Operation } from '../../../src/core/linearizability/index.ts';
import { search } from '../../../src/core/linearizability/search.ts';
import { isLinearizable } from './brute-force.ts';
import {
  drawExpiringHistory,
  drawHistory,
  type HistorySettings,
  mutate,
} from './random-histories.ts';

export const bounds = { configurationsMax: 1_000_000, isOverdue: () => false };
export const all = ['get', 'get', 'set', 'cas', 'del', 'incr', 'append'] as const;

export function checkerAccepts(history: readonly Operation[]): boolean {
  const verdict = judge(history, bounds);
  assert.notEqual(verdict.type, 'unknown');
  return verdict.type === 'linearizable';
}

/** Registers the tests, with this share of their random histories. */
export function testAgainstBruteForce(share: number): void {
  testSmallHistories(share);
  testOptionalOperations(share);
  testExpiringKeys(share);
}

function testSmallHistories(share: number): void {
  test('the linearizability checker agrees with brute force on thousands of small histories', () => {
    const tally = { linearizable: 0, violated: 0 };
    for (let seed = 1; seed <= share * 6000; seed += 1) {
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
    assert.ok(
      tally.linearizable > share * 1500 && tally.violated > share * 1500,
      JSON.stringify(tally),
    );
  });
}

function testOptionalOperations(share: number): void {
  test('the linearizability checker agrees with brute force when some operations may not have happened', () => {
    const tally = { linearizable: 0, violated: 0 };
    for (let seed = 1; seed <= share * 4000; seed += 1) {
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
    assert.ok(
      tally.linearizable > share * 1000 && tally.violated > share * 500,
      JSON.stringify(tally),
    );
  });
}

function testExpiringKeys(share: number): void {
  test('the linearizability checker agrees with brute force on histories with expiring keys', () => {
    const tally = { linearizable: 0, violated: 0 };
    for (let seed = 1; seed <= share * 4000; seed += 1) {
      const prng = new Prng(seed);
      const drawn = drawExpiringHistory(prng, prng.between(2, 5));
      const history = prng.chance(0.5) ? drawn : mutate(prng, drawn);
      const expected = isLinearizable([...history, ...expiriesOf(history)]);
      assert.equal(checkerAccepts(history), expected, `seed ${seed}`);
      if (history === drawn) assert.ok(expected, `seed ${seed}`);
      tally[expected ? 'linearizable' : 'violated'] += 1;
    }
    assert.ok(tally.violated > share * 500, JSON.stringify(tally));
  });
}
