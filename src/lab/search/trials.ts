/** The trials of each stage. Their budget is a number of inputs, so a result is the same on every machine. */

import { Prng } from '../../base/index.js';
import type { LabTask } from '../harness/protocol.js';
import type { LabTrace } from '../harness/steps.js';
import { Explorer } from './explorer.js';
import { plainRuns } from './plain-runs.js';
import { runAtRandom } from './random-run.js';
import { type LabStage, labStages, powersOfStage } from './stages.js';

/** Starts its own nodes, and depends on no other trial. Its result is a trace that does harm, or null. */
export type LabTrial = () => LabTask<LabTrace | null>;

/** A random trial begins new runs until the nodes have had this many inputs. */
const trialInputs = 1000;

/** The number of random trials, by the size of the cluster. Three nodes go first, because their traces are shorter. */
const randomTrials: Readonly<Record<LabStage, Readonly<Record<3 | 5, number>>>> = {
  election: { 3: 5, 5: 5 },
  replication: { 3: 30, 5: 35 },
  persistence: { 3: 20, 5: 6 },
  kv: { 3: 14, 5: 5 },
};

function* started(stage: LabStage, nodes: number, prng: Prng): LabTask<Explorer> {
  const seed = prng.below(2 ** 31);
  const explorer = new Explorer({ nodes, seed }, powersOfStage[stage], () => true);
  yield* explorer.start();
  return explorer;
}

function* randomTrial(stage: LabStage, nodes: number, prng: Prng): LabTask<LabTrace | null> {
  for (let inputs = 0; inputs < trialInputs; ) {
    const explorer = yield* started(stage, nodes, prng);
    yield* runAtRandom(explorer, prng);
    if (explorer.found) return explorer.found;
    inputs += explorer.inputs;
  }
  return null;
}

/** The simplest come first. */
export function trialsOf(stage: LabStage, seed: number): readonly LabTrial[] {
  const seeds = new Prng(seed * labStages.length + labStages.indexOf(stage));
  const seeded = (trial: (prng: Prng) => LabTask<LabTrace | null>): LabTrial => {
    const own = seeds.below(2 ** 32);
    return () => trial(new Prng(own));
  };
  return ([3, 5] as const).flatMap((nodes) => [
    ...plainRuns[stage].map((run) =>
      seeded(function* (prng) {
        const explorer = yield* started(stage, nodes, prng);
        yield* run(explorer);
        return explorer.found;
      }),
    ),
    ...Array.from({ length: randomTrials[stage][nodes] }, () =>
      seeded((prng) => randomTrial(stage, nodes, prng)),
    ),
  ]);
}
