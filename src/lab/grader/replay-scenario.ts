/** Runs a teacher's own trace on a program, step for step and without shrinking it. */

import { type LabTrace, replayTrace, stepSentences } from '../harness/index.js';
import { failureOfRun } from './diagnosis.js';
import { type LabFailureReport, reportOfFailure } from './grade.js';
import { divergentExchanges } from './nondeterminism.js';
import { type LabProgram, ProgramSets } from './program-sets.js';
import { runOfExchanges, transcribed } from './transcript.js';

/** The options of `replayLab`. */
export interface LabReplayOptions extends LabProgram {
  /** Your own scenario, or the `trace` of a failure. */
  readonly trace: LabTrace;
}

/** The result of replaying a trace against a program. */
export interface LabReplay {
  /** True if no guarantee was broken. */
  readonly passed: boolean;
  /** One sentence for the start, and one for each step. A step that did not apply says so. */
  readonly steps: readonly string[];
  readonly failure: LabFailureReport | null;
  /** A self-contained HTML document that replays the failure. */
  readonly html: string | null;
}

export function replayOnProgram(options: LabReplayOptions): Promise<LabReplay> {
  const { trace } = options;
  return ProgramSets.during(options, async (sets) => {
    const first = await sets.fresh((set) => set.run(transcribed(replayTrace(trace))));
    const divergent = await divergentExchanges(sets, first.exchanges);
    const run = divergent ? runOfExchanges(trace, divergent) : first.result;
    const failure = failureOfRun(run);
    const { failureDocument } = await import('../page/index.js');
    return {
      passed: !failure,
      steps: stepSentences(run.records),
      failure: failure && reportOfFailure(failure),
      html: failure && failureDocument(failure, 'A failure in the lab'),
    };
  });
}
