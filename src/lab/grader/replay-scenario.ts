/** Runs a given list of steps, such as a teacher's scenario, against a student's program exactly as written. */

import { type LabTrace, replayTrace, stepSentences, withNeedOfCut } from '../harness/index.ts';
import { failureOfRun } from './diagnosis.ts';
import { type LabFailureReport, reportOfFailure } from './grade.ts';
import { divergentExchanges } from './nondeterminism.ts';
import { type LabProgram, ProgramSets } from './program-sets.ts';
import { hasStarter } from './snapshot-advice.ts';
import { runOfExchanges, transcribed } from './transcript.ts';

/** The options of `replayLab`. */
export interface LabReplayOptions extends LabProgram {
  /** The steps to replay: a hand-written scenario, or the `trace` of a failure that `checkLab` reported. */
  readonly trace: LabTrace;
}

/** The result of replaying a list of steps against a student's Raft implementation. */
export interface LabReplay {
  /** True if no guarantee was broken. */
  readonly passed: boolean;
  /** The run in English: one sentence for the nodes' startup, then one per step, including skipped steps. */
  readonly steps: readonly string[];
  readonly failure: LabFailureReport | null;
  /** A self-contained HTML document that replays the failure. */
  readonly html: string | null;
}

export function replayOnProgram(options: LabReplayOptions): Promise<LabReplay> {
  const { trace } = options;
  return ProgramSets.during(options, async (sets) => {
    const first = await sets.runFresh(transcribed(replayTrace(trace)));
    const divergent = await divergentExchanges(sets, first.exchanges);
    const run = divergent ? runOfExchanges(trace, divergent) : first.result;
    const found = failureOfRun(run);
    const failure = found && !divergent ? await sets.runFresh(withNeedOfCut(found)) : found;
    const { failureDocument } = await import('../page/index.ts');
    const context = { isStarter: hasStarter(options) };
    return {
      passed: !failure,
      steps: stepSentences(run.records),
      failure: failure && reportOfFailure(failure, context),
      html: failure && failureDocument(failure, 'A failure in the lab', context),
    };
  });
}
