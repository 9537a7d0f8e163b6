/**
 * Checks that the simulator catches every planted bug (mutant), and prints the seed that caught it.
 */

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { mutants } from './mutants/mutants.ts';
import { simulate } from './simulation.ts';
import { type Invariant, invariants } from './violation.ts';

/** The number of seeds within which a planted bug must be found. */
const seedsMax = 5000;

const seen = new Set<Invariant>();
const rows = ['planted bug | broken invariant | seeds'];

after(() => {
  process.stdout.write(`\n${rows.join('\n')}\n`);
});

for (const { name, invariants: expected, firstSeed = 1, ...planted } of mutants) {
  test(`the simulator catches a node that ${name}`, () => {
    for (let seed = firstSeed; seed <= firstSeed + seedsMax; seed += 1) {
      const { failure } = simulate({ seed, steps: 1000, ...planted });
      if (!failure) continue;
      const { invariant, message } = failure;
      rows.push(`${name} | ${invariant} | ${seed}`);
      seen.add(invariant);
      assert.ok(expected.includes(invariant), `${invariant}: ${message}`);
      return;
    }
    assert.fail(`not found in ${seedsMax} seeds`);
  });
}

test("each of the simulator's own invariants catches at least one deliberately planted bug", () => {
  const unseen = invariants.filter((name) => name !== 'core-assertion' && !seen.has(name));
  assert.deepEqual(unseen, []);
});
