/** Runs the trials of a stage on several sets of processes side by side. */

import type { LabTrace, LabTrial } from '../harness/index.js';
import type { NodePrograms } from './node-programs.js';
import { type Exchange, exchangesOfRun, transcribed } from './transcript.js';

export interface HarmfulRun {
  readonly trace: LabTrace;
  readonly exchanges: readonly Exchange[];
}

/**
 * Returns the harm of the lowest-numbered trial that finds one. Each set has a fixed share of the trials, so not even
 * a program that keeps state from run to run gets a result that depends on timing.
 */
export async function firstHarmfulRun(
  sets: readonly NodePrograms[],
  trials: readonly LabTrial[],
  onPassed: (count: number) => void,
): Promise<HarmfulRun | null> {
  let first: HarmfulRun | null = null;
  let firstAt = trials.length;
  let passed = 0;
  const work = async (set: NodePrograms, share: number) => {
    for (const [at, trial] of trials.entries()) {
      if (at % sets.length !== share || at > firstAt) continue;
      const { result: trace, exchanges } = await set.run(transcribed(trial()));
      if (trace === null) {
        passed += 1;
        onPassed(passed);
      } else if (at < firstAt) {
        [first, firstAt] = [{ trace, exchanges: exchangesOfRun(trace, exchanges) }, at];
      }
    }
  };
  await Promise.all(sets.map(work));
  return first;
}
