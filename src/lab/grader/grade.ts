/** The result of grading a student's Raft node, as `lab check --json` prints it and `checkLab` returns it. */

import {
  failureLines,
  type Guarantee,
  type LabFailure,
  type LabStage,
  type LabTrace,
  type LikelyCause,
} from '../harness/index.js';

/** A test run in which the student's implementation broke one of Raft's guarantees. */
export interface LabFailureReport {
  /** The broken guarantee. `program` means that the program crashed, hung, broke protocol or was non-deterministic. */
  readonly guarantee: Guarantee;
  /** Describes how the guarantee was broken, in full sentences. It may quote the output of the graded program. */
  readonly text: string;
  /** The first step of the run that broke a rule in Figure 2 of the Raft paper, if one was recognized. */
  readonly cause: LikelyCause | null;
  /** The report that `lab check` prints: numbered steps, the nodes' stderr, the broken guarantee and its cause. */
  readonly lines: readonly string[];
  /** The steps of the run. Pass them to `replayLab` to reproduce the failure. */
  readonly trace: LabTrace;
}

/** The result of one stage of grading, such as leader election. */
export interface LabStageGrade {
  readonly stage: LabStage;
  /** A stage is skipped when an earlier one has failed. */
  readonly status: 'passed' | 'failed' | 'skipped';
  /** The result of replaying the failure that an earlier grading saved for this stage. Null if none was replayed. */
  readonly saved: 'fixed' | 'failing' | null;
}

/** The result of grading a student's Raft node with `checkLab`. */
export interface LabGrade {
  /** True if the student's program passed every requested grading stage. */
  readonly passed: boolean;
  readonly seed: number;
  /** The result of each requested grading stage, in the order in which the lab runs them. */
  readonly stages: readonly LabStageGrade[];
  /** What went wrong in the first grading stage that failed. Null if all stages passed. */
  readonly failure: LabFailureReport | null;
  /** The HTML file that replays the failure, if one was saved. */
  readonly file: string | null;
  /** Problems with reading, writing or deleting saved failures. They never change the grade. */
  readonly warnings: readonly string[];
}

export function reportOfFailure(failure: LabFailure): LabFailureReport {
  const { harm, cause, trace } = failure;
  return { guarantee: harm.guarantee, text: harm.text, cause, lines: failureLines(failure), trace };
}
