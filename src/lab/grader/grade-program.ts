/** Grades a student's program: checks that it starts, replays saved failures, then runs each stage's trials. */

import { assertPresent } from '../../core/base/index.js';
import {
  type LabFailure,
  type LabStage,
  type LabTrace,
  type LabTrial,
  labStages,
  replayTrace,
  trialsOf,
} from '../harness/index.js';
import { diagnose, failureOfRun, faultOfFailure } from './diagnosis.js';
import { type LabGrade, type LabStageGrade, reportOfFailure } from './grade.js';
import type { NodePrograms } from './node-programs.js';
import { sampleTraceOf } from './nondeterminism.js';
import { type LabProgram, ProgramSets } from './program-sets.js';
import { SavedFailures } from './saved-failures.js';
import { type Exchange, exchangesOfRun, transcribed } from './transcript.js';

/** A fixed seed makes grades reproducible. */
export const defaultLabSeed = 1;
export const labSeedMax = 2 ** 32 - 1;

/** The progress of the stage that is being graded. */
export interface LabProgress {
  readonly stage: LabStage;
  /** How many of the grading stage's test runs (trials) have passed. */
  readonly done: number;
  readonly total: number;
}

/** What `checkLab` grades, and how. */
export interface LabCheckOptions extends LabProgram {
  /** The stages to grade. They run in the order of the lab, up to the first that fails. The default is all four. */
  readonly stages?: readonly LabStage[] | undefined;
  /** Seeds the random trials: an integer from 0 to 4294967295. The default is 1. */
  readonly seed?: number | undefined;
  /** If set, failures are saved in this folder as `<stage>.html`, and are replayed by the next check. */
  readonly failuresDir?: string | undefined;
  /** Called when a stage begins, and after each trial that passes. */
  readonly onProgress?: ((progress: LabProgress) => void) | undefined;
}

export type GradingNews =
  | { readonly type: 'replayed'; readonly file: string; readonly isFixed: boolean }
  | { readonly type: 'shrinking' | 'passed'; readonly stage: LabStage };

/** @throws {LetoError} LETO_DATA_UNWRITABLE if the temporary folder is unwritable, or `signal.reason` on abort */
export function gradeProgram(
  options: LabCheckOptions,
  notify: (news: GradingNews) => void = () => {},
): Promise<LabGrade> {
  return ProgramSets.during(options, (sets) => new Grading(sets, options, notify).grade());
}

class Grading {
  readonly #sets: ProgramSets;
  /** The clusters that run trials at once. Their number is fixed, so that the grade is the same on every machine. */
  readonly #workers: readonly [NodePrograms, NodePrograms];
  readonly #stages: readonly LabStage[];
  readonly #seed: number;
  readonly #onProgress: LabCheckOptions['onProgress'];
  readonly #notify: (news: GradingNews) => void;
  readonly #warnings: string[] = [];
  readonly #saved: SavedFailures | null;
  /** The result of replaying each grading stage's saved failure: the failing run, or null if the bug is fixed. */
  readonly #replays = new Map<LabStage, HarmfulRun | null>();

  constructor(sets: ProgramSets, options: LabCheckOptions, notify: (news: GradingNews) => void) {
    const { stages = labStages, seed = defaultLabSeed, failuresDir, onProgress } = options;
    this.#sets = sets;
    this.#workers = [sets.open(), sets.open()];
    this.#stages = labStages.filter((stage) => stages.includes(stage));
    this.#seed = seed;
    this.#onProgress = onProgress;
    this.#notify = notify;
    const warn = (message: string) => this.#warnings.push(message);
    this.#saved = failuresDir === undefined ? null : new SavedFailures(failuresDir, warn);
  }

  async grade(): Promise<LabGrade> {
    // Start a single cluster first, so that a command that compiles the program does so only once.
    const start = replayTrace({ nodes: 3, seed: this.#seed, steps: [] });
    const startFailure = failureOfRun(await this.#workers[0].run(start));
    if (startFailure) return this.#gradeOf(0, startFailure, null);
    for (const stage of this.#stages) await this.#replaySaved(stage);
    for (const [at, stage] of this.#stages.entries()) {
      const failure = await this.#failureIn(stage);
      if (failure) return this.#gradeOf(at, failure, await this.#save(stage, failure));
      this.#notify({ type: 'passed', stage });
    }
    return this.#gradeOf(this.#stages.length, null, null);
  }

  async #replaySaved(stage: LabStage): Promise<void> {
    const trace = await this.#saved?.read(stage);
    if (!this.#saved || !trace) return;
    const { result, exchanges } = await this.#sets.runFresh(transcribed(replayTrace(trace)));
    const isFixed = result.harms.length === 0;
    this.#replays.set(stage, isFixed ? null : { trace, exchanges });
    if (isFixed) await this.#saved.remove(stage);
    this.#notify({ type: 'replayed', file: this.#saved.fileOf(stage), isFixed });
  }

  async #failureIn(stage: LabStage): Promise<LabFailure | null> {
    const harmful = this.#replays.get(stage) ?? (await this.#runTrials(stage));
    if (harmful) {
      this.#notify({ type: 'shrinking', stage });
      const failure = await diagnose(this.#sets, harmful.trace, harmful.exchanges);
      return assertPresent(failure, 'a harmful run is a failure');
    }
    const sample = sampleTraceOf(stage, this.#seed);
    const { exchanges } = await this.#workers[0].run(transcribed(replayTrace(sample)));
    return diagnose(this.#sets, sample, exchanges);
  }

  #runTrials(stage: LabStage): Promise<HarmfulRun | null> {
    const trials = trialsOf(stage, this.#seed);
    const report = (done: number) => this.#onProgress?.({ stage, done, total: trials.length });
    report(0);
    return firstHarmfulRun(this.#workers, trials, report);
  }

  async #save(stage: LabStage, failure: LabFailure): Promise<string | null> {
    // Do not save a non-determinism failure: one replay cannot reproduce it, so it would later be reported as fixed.
    if (faultOfFailure(failure) === 'nondeterminism') return null;
    return (await this.#saved?.save(stage, failure)) ?? null;
  }

  #gradeOf(passedCount: number, failure: LabFailure | null, file: string | null): LabGrade {
    const stages = this.#stages.map((stage, at): LabStageGrade => {
      const unpassed = at === passedCount ? 'failed' : 'skipped';
      const replayed = this.#replays.get(stage) ? 'failing' : 'fixed';
      const saved = this.#replays.has(stage) ? replayed : null;
      return { stage, status: at < passedCount ? 'passed' : unpassed, saved };
    });
    const report = failure && reportOfFailure(failure);
    const warnings = this.#warnings;
    return { passed: !failure, seed: this.#seed, stages, failure: report, file, warnings };
  }
}

interface HarmfulRun {
  readonly trace: LabTrace;
  readonly exchanges: readonly Exchange[];
}

/**
 * Runs the trials concurrently, and returns the run of the lowest-numbered one that fails. Each cluster in `sets` gets
 * a fixed share of the trials, so the result never depends on timing, even if a program leaks state between runs.
 */
async function firstHarmfulRun(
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
