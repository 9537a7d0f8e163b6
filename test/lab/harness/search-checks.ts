/** What the quick and the slow tests of the search demand of one node and one seed. */

import assert from 'node:assert/strict';
import { Prng } from '../../../src/core/base/index.js';
import {
  failureLines,
  type LabNodeClass,
  type LabStage,
  likelyCause,
} from '../../../src/lab/harness/index.js';
import { Explorer } from '../../../src/lab/harness/search/explorer.js';
import { runAtRandom } from '../../../src/lab/harness/search/random-run.js';
import { powersOfStage } from '../../../src/lab/harness/search/stages.js';
import { CountedNodes, caught } from './counted-nodes.js';

const safetyStepsMax = 20;

export function assertCaught(NodeClass: LabNodeClass, stage: LabStage, seed: number): void {
  const { failure, explainInputs = 0 } = caught(NodeClass, stage, seed) ?? {};
  assert.ok(failure, `seed ${seed} misses it`);
  const message = `seed ${seed}:\n${failureLines(failure).join('\n')}`;
  const { trace, records, harm, cause } = failure;
  assert.equal(harm.step, trace.steps.length, message);
  assert.ok(!records.some(({ isSkipped }) => isSkipped), message);
  assert.ok(harm.guarantee === 'program' || cause, message);
  if (harm.guarantee === 'progress' || harm.guarantee === 'program') return;
  assert.ok(trace.steps.length <= safetyStepsMax, message);
  assert.ok(explainInputs <= 40_000, message);
}

/** One random run does no harm, and would not be blamed on any rule if it did. */
export function assertBlameless(NodeClass: LabNodeClass, stage: LabStage, seed: number): void {
  const cluster = { nodes: seed % 2 === 0 ? 3 : 5, seed };
  const explorer = new Explorer(cluster, powersOfStage[stage], () => true);
  const nodes = new CountedNodes(NodeClass);
  nodes.run(explorer.start());
  nodes.run(runAtRandom(explorer, new Prng(seed), 1));
  const { harms, records } = explorer.run;
  assert.deepEqual(harms, [], `seed ${seed}`);
  const stall = {
    guarantee: 'progress',
    text: '',
    step: records.length,
    losesWrite: false,
  } as const;
  assert.equal(likelyCause(records, stall), null, `seed ${seed}`);
}
