/** Defines a test that runs a range of seeds. To run any other range, use `npm run sim`. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { noTotals, runBatch, simulateAll, sumOf } from './parallel.ts';
import { simulate } from './simulation.ts';

/** `npm test` runs the seeds up to this one, and `npm run test:all` continues from there. */
export const quickSeeds = 100;
export const steps = 1000;

export function testSeeds(first: number, last: number): void {
  const seeds = last - first + 1;
  test(`simulations with seeds ${first} to ${last} violate no invariant, and most of them include elections, writes and reads`, async () => {
    const { totals, failedSeed } = await run(first, seeds);
    const { invariant, message } = failedSeed
      ? (simulate({ seed: failedSeed, steps }).failure ?? {})
      : {};
    assert.equal(failedSeed, null, `seed ${failedSeed}: ${invariant}: ${message}`);
    assert.equal(totals.seeds, seeds);
    assert.ok(totals.steps >= seeds * steps, `only ${totals.steps} steps`);
    assert.ok(totals.counted >= seeds * 0.8, `only ${totals.counted} of ${seeds} seeds count`);
    for (const [name, value] of Object.entries(totals.statistics)) {
      assert.ok(value > seeds / 100, `hardly any ${name}: ${value}`);
    }
  });
}

async function run(first: number, count: number) {
  // A small range of seeds runs in this thread, because warming up worker threads would take as long as running the
  // seeds.
  if (count <= quickSeeds) return runBatch({ first, count, steps });
  let totals = noTotals;
  const failedSeed = await simulateAll({ first, count, steps, batchSeeds: 20 }, (batch) => {
    totals = sumOf(totals, batch.totals);
  });
  return { totals, failedSeed };
}
