/** The result of grading a student's Raft node, as `lab check --json` prints it and `checkLab` returns it. */

import {
  failureLines,
  type Guarantee,
  type LabFailure,
  type LabStage,
  type LabTrace,
  type LikelyCause,
} from '../harness/index.js';

/** A run that broke a guarantee. */
export interface LabFailureReport {
  /** What was broken. `program` is a crash, a hang, a line that breaks the protocol, or non-determinism. */
  readonly guarantee: Guarantee;
  /** Describes how the guarantee was broken, in full sentences. It may quote the output of the graded program. */
  readonly text: string;
  /** The first step that broke a rule of Figure 2, if one was recognized. */
  readonly cause: LikelyCause | null;
  /** The numbered steps with stderr, the guarantee and the cause, as `lab check` prints them. */
  readonly lines: readonly string[];
  /** The steps of the run. Pass them to `replayLab` to reproduce the failure. */
  readonly trace: LabTrace;
}

/** The result of one stage. */
export interface LabStageGrade {
  readonly stage: LabStage;
  /** A stage is skipped when an earlier one has failed. */
  readonly status: 'passed' | 'failed' | 'skipped';
  /** The result of replaying the failure that an earlier check saved for this stage. Null if none was replayed. */
  readonly saved: 'fixed' | 'failing' | null;
}

/** The result of grading a student's Raft node with `checkLab`. */
export interface LabGrade {
  /** True when every stage has passed. */
  readonly passed: boolean;
  readonly seed: number;
  /** The stages that were asked for, in the order of the lab. */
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
