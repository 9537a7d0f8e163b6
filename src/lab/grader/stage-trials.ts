/** Runs the trials of a grading stage concurrently on several sets of processes. */

import type { LabTrace, LabTrial } from '../harness/index.js';
import type { NodePrograms } from './node-programs.js';
import { type Exchange, exchangesOfRun, transcribed } from './transcript.js';

export interface HarmfulRun {
  readonly trace: LabTrace;
  readonly exchanges: readonly Exchange[];
}

/**
 * Runs the trials concurrently, and returns the run of the lowest-numbered one that fails. Each set of processes has a
 * fixed share of the trials, so the result never depends on timing, even if a program leaks state between runs.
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
