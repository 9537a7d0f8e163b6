/**
 * Assertions about one node class and one seed, shared by the fast and slow tests of the bug
 * search.
 */

import assert from 'node:assert/strict';
import { Prng } from '../../../src/core/base/index.ts';
import {
  departuresOf,
  failureLines,
  type LabStage,
  obstacleIn,
  StageReach,
  trialRoundsMax,
  trialsOf,
} from '../../../src/lab/harness/index.ts';
import { Explorer } from '../../../src/lab/harness/search/explorer.ts';
import { endFaults, runAtRandom } from '../../../src/lab/harness/search/random-run.ts';
import { powersOfStage } from '../../../src/lab/harness/search/stages.ts';
import { type AnyNodeClass, CountedNodes, caught } from './counted-nodes.ts';

const safetyStepsMax = 21;

export function assertCaught(
  NodeClass: AnyNodeClass,
  stage: LabStage,
  seed: number,
  stepsMax = safetyStepsMax,
): void {
  const { failure, explainInputs = 0 } = caught(NodeClass, stage, seed) ?? {};
  assert.ok(failure, `seed ${seed} misses it`);
  const message = `seed ${seed}:\n${failureLines(failure).join('\n')}`;
  const { trace, records, harm, cause } = failure;
  assert.equal(harm.step, trace.steps.length, message);
  assert.ok(!records.some(({ isSkipped }) => isSkipped), message);
  assert.ok(harm.guarantee === 'program' || cause, message);
  if (harm.guarantee === 'progress' || harm.guarantee === 'program') return;
  assert.ok(trace.steps.length <= stepsMax, message);
  assert.ok(explainInputs <= 60_000, message);
}

/** Asserts that one random run violates no guarantee and causes no warning. */
export function assertBlameless(NodeClass: AnyNodeClass, stage: LabStage, seed: number): void {
  const cluster = { nodes: 2 + (seed % 4), seed };
  const explorer = new Explorer(cluster, powersOfStage(stage), () => true);
  const nodes = new CountedNodes(NodeClass);
  nodes.run(explorer.start());
  nodes.run(runAtRandom(explorer, new Prng(seed)));
  nodes.run(endFaults(explorer, new Prng(seed)));
  const { harms, records } = explorer.run;
  assert.deepEqual(harms, [], `seed ${seed}`);
  assert.deepEqual(departuresOf(records), [], `seed ${seed}`);
}

/**
 * Asserts that the trials of a stage violate no guarantee, cause no warning, and meet the stage's
 * coverage goals.
 */
export function assertPassesCleanly(NodeClass: AnyNodeClass, stage: LabStage): void {
  const nodes = new CountedNodes(NodeClass);
  const reach = new StageReach(stage);
  // A correct design must be far from the last round, so that no seed fails it.
  for (let round = 0; round < trialRoundsMax / 2 && reach.unreached.length > 0; round += 1) {
    for (const trial of trialsOf(stage, 1, round)) {
      const task = trial((run, departures) => {
        assert.deepEqual(departures, []);
        assert.equal(obstacleIn(run.records, powersOfStage(stage).writes), null);
        reach.add(run);
      });
      assert.equal(nodes.run(task), null);
    }
  }
  assert.deepEqual(reach.unreached, []);
}
