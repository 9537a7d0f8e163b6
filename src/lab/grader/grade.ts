/** The result of grading a student's Raft node, as `lab check --json` prints it and `checkLab` returns it. */

import {
  failureLines,
  type Guarantee,
  type LabFailure,
  type LabReach,
  type LabStage,
  type LabTrace,
  type LikelyCause,
  type ReportContext,
} from '../harness/index.ts';
import type { LabProgram } from './program-sets.ts';
import { adviceOnSnapshots } from './snapshot-advice.ts';

/** A test run in which the student's implementation broke one of Raft's guarantees. */
export interface LabFailureReport {
  /**
   * The broken guarantee. `program` covers crashes, hangs, the protocol, determinism, `timeoutMs`, `strict`, and a node
   * that the lab could not test.
   */
  readonly guarantee: Guarantee;
  /** Describes how the guarantee was broken, in full sentences. It may quote the output of the graded program. */
  readonly text: string;
  /** The first departure from Figure 2 of the Raft paper that is linked to the harm, if there is one. */
  readonly cause: LikelyCause | null;
  /** The report that `lab check` prints: numbered steps, the nodes' stderr, the broken guarantee and its cause. */
  readonly lines: readonly string[];
  /** The steps of the run. If it broke a guarantee, pass them to `replayLab` to reproduce that. */
  readonly trace: LabTrace;
}

/** A departure from Figure 2 of the Raft paper that did no harm in the trials. It is the last step of `trace`. */
export interface LabDeparture extends LikelyCause, Pick<LabFailureReport, 'lines' | 'trace'> {
  readonly stage: LabStage;
}

/** The result of one stage of grading, such as leader election. */
export interface LabStageGrade {
  readonly stage: LabStage;
  /** A stage is skipped when an earlier one has failed. */
  readonly status: 'passed' | 'failed' | 'skipped';
  /** The state of the stage's saved failure. Null if there is none, or if the check could not decide. */
  readonly saved: 'fixed' | 'failing' | null;
  /** What the trials reached. Null unless all of them passed. */
  readonly reached: Readonly<LabReach> | null;
  /** What the stage aims at, but the trials reached too rarely. The stage then fails. */
  readonly unreached: readonly (keyof LabReach)[];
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
  /** What `lab check` prints as warnings, one for each rule. They change the grade only with `strict`. */
  readonly departures: readonly LabDeparture[];
  /** Present if the option `wholeMessages` was set, so that the node was not tested with messages that are cut short. */
  readonly wholeMessages?: true;
}

export function reportOfFailure(failure: LabFailure, context: ReportContext): LabFailureReport {
  const { harm, cause, trace } = failure;
  return {
    guarantee: harm.guarantee,
    text: harm.text,
    cause,
    lines: failureLines(failure, context),
    trace,
  };
}

/** `reason` says why the departure fails its stage. */
export function reportOfDeparture(departure: LabDeparture, reason: string): LabFailureReport {
  const { stage, lines, trace, ...cause } = departure;
  const text = `The trials of ${stage} did no harm, but ${reason}.`;
  return { guarantee: 'program', text, cause, lines: [...lines, '', text], trace };
}

export function reportOfTimeout(timeoutMs: number, trace: LabTrace): LabFailureReport {
  const text = `The check reached its time limit of ${timeoutMs / 1000} s before this stage was done. Make the node answer faster, or allow more time.`;
  return reportOfLines([text], trace);
}

export function reportOfNoSnapshots(trace: LabTrace, program: LabProgram): LabFailureReport {
  const lines = [
    'Your node does not declare version 3 of the protocol, so the lab cannot ask it for a snapshot.',
    ...adviceOnSnapshots(program),
  ];
  return reportOfLines(lines, trace);
}

/** Reports a failure that no single run shows. */
export function reportOfLines(lines: readonly string[], trace: LabTrace): LabFailureReport {
  const text = lines.map((line) => line.trim()).join(' ');
  return { guarantee: 'program', text, cause: null, lines, trace };
}
