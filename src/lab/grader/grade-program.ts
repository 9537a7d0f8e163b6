/** Grades a student's program: checks that it starts, replays saved failures, then runs each stage's trials. */

import { assertPresent } from '../../core/base/index.ts';
import {
  addReach,
  emptyReach,
  faultOfFailure,
  isAdvice,
  type LabFailure,
  type LabReach,
  type LabStage,
  type LabTrace,
  labStages,
  type ReportContext,
  replayTrace,
  snapshotsVersion,
  stagesOfVersion,
  trialsOf,
  unreachedAims,
} from '../harness/index.ts';
import { diagnose, failureOfRun } from './diagnosis.ts';
import {
  type LabDeparture,
  type LabFailureReport,
  type LabGrade,
  type LabStageGrade,
  reportOfDeparture,
  reportOfFailure,
  reportOfNoSnapshots,
  reportOfTimeout,
} from './grade.ts';
import type { NodePrograms } from './node-programs.ts';
import { sampleTraceOf } from './nondeterminism.ts';
import { type LabProgram, ProgramSets } from './program-sets.ts';
import { SavedFailures } from './saved-failures.ts';
import { hasStarter } from './snapshot-advice.ts';
import { StageDepartures } from './stage-departures.ts';
import { type Exchange, exchangesOfRun, runOfExchanges, transcribed } from './transcript.ts';

/** A fixed seed makes grades reproducible. */
export const defaultLabSeed = 1;
export const labSeedMax = 2 ** 32 - 1;
export const labTimeoutMsMax = 86_400_000;

/** The progress of the stage that is being graded. */
export interface LabProgress {
  readonly stage: LabStage;
  /** How many of the grading stage's test runs (trials) have passed. */
  readonly done: number;
  readonly total: number;
}

/** What `checkLab` grades, and how. */
export interface LabCheckOptions extends LabProgram {
  /**
   * The stages to grade. They run in the order of the lab, up to the first that fails. The default is all six for a node
   * that declares version 3 of the protocol, and the first four for any other.
   */
  readonly stages?: readonly LabStage[] | undefined;
  /** Seeds the random trials: an integer from 0 to 4294967295. The default is 1. */
  readonly seed?: number | undefined;
  /** If set, failures are saved in this folder as `<stage>.html`, and are replayed by the next check. */
  readonly failuresDir?: string | undefined;
  /** Fails a stage on a departure from Figure 2 that did no harm, which is otherwise a warning. */
  readonly strict?: boolean | undefined;
  /** Limits the whole check. When the time is up, the running stage fails. By default there is no limit. */
  readonly timeoutMs?: number | undefined;
  /** Called when a stage begins, and after each trial that passes. */
  readonly onProgress?: ((progress: LabProgress) => void) | undefined;
}

export type GradingNews =
  | { readonly type: 'replayed'; readonly file: string; readonly saved: LabStageGrade['saved'] }
  | { readonly type: 'shrinking'; readonly stage: LabStage }
  | { readonly type: 'passed'; readonly stage: LabStage; readonly reached: LabReach };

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
  /** The version of the protocol that the node declared, or 0 until it has started. */
  #version = 0;
  #wholeMessages = false;
  readonly #seed: number;
  readonly #options: LabCheckOptions;
  readonly #isStarter: boolean;
  readonly #notify: (news: GradingNews) => void;
  readonly #warnings: string[] = [];
  readonly #saved: SavedFailures | null;
  readonly #replays = new Map<LabStage, LabStageGrade['saved']>();
  /** Each stage's failing run before it is shrunk, from its saved failure or from its trials. */
  readonly #harmful = new Map<LabStage, HarmfulRun>();
  readonly #departures: LabDeparture[] = [];
  readonly #reached = new Map<LabStage, LabReach>();
  #passedCount = 0;

  constructor(sets: ProgramSets, options: LabCheckOptions, notify: (news: GradingNews) => void) {
    const { seed = defaultLabSeed, failuresDir } = options;
    this.#sets = sets;
    this.#workers = [sets.open(), sets.open()];
    this.#seed = seed;
    this.#options = options;
    this.#isStarter = hasStarter(options);
    this.#notify = notify;
    const warn = (message: string) => this.#warnings.push(message);
    this.#saved = failuresDir === undefined ? null : new SavedFailures(failuresDir, warn);
  }

  get #stages(): readonly LabStage[] {
    const { stages = stagesOfVersion(this.#version) } = this.#options;
    return labStages.filter((stage) => stages.includes(stage));
  }

  async grade(): Promise<LabGrade> {
    const { timeoutMs, signal } = this.#options;
    const start = { nodes: 3, seed: this.#seed, steps: [] };
    using _timer = timeoutMs ? setTimeout(() => this.#sets.close(), timeoutMs) : null;
    try {
      return await this.#gradeStages(start);
    } catch (error) {
      const stage = this.#stages[this.#passedCount];
      if (!timeoutMs || !stage || !this.#sets.isClosed || signal?.aborted) throw error;
      const harmful = this.#harmful.get(stage);
      const failure = harmful && failureOfRun(runOfExchanges(harmful.trace, harmful.exchanges));
      if (!failure) return this.#gradeOf(reportOfTimeout(timeoutMs, start));
      // A hang is never shrunk, so more time would not help.
      const isHang = faultOfFailure(failure) === 'hang';
      return await this.#fail(stage, failure, isHang ? {} : { unshrunkAfterMs: timeoutMs });
    }
  }

  async #gradeStages(start: LabTrace): Promise<LabGrade> {
    // Start a single cluster first, so that a command that compiles the program does so only once.
    const started = await this.#workers[0].run(replayTrace(start));
    const startFailure = failureOfRun(started);
    if (startFailure) return this.#gradeOf(reportOfFailure(startFailure, {}));
    this.#version = started.moment.nodes[0]?.protocolVersion ?? 0;
    this.#wholeMessages = started.moment.nodes.some(({ wholeMessages }) => wholeMessages);
    for (const stage of this.#stages) await this.#replaySaved(stage);
    for (const stage of this.#stages) {
      if (!this.#canRun(stage)) return this.#gradeOf(reportOfNoSnapshots(start, this.#options));
      const failure = await this.#failureIn(stage);
      if (failure) return this.#fail(stage, failure);
      const departure = this.#departures.find(({ rule }) => !isAdvice(rule));
      if (departure && this.#options.strict) return this.#gradeOf(reportOfDeparture(departure));
      await this.#pass(stage);
    }
    return this.#gradeOf(null);
  }

  #canRun(stage: LabStage): boolean {
    return stage !== 'snapshots' || this.#version >= snapshotsVersion;
  }

  async #pass(stage: LabStage): Promise<void> {
    this.#passedCount += 1;
    const reached = assertPresent(this.#reached.get(stage), 'a stage passes by its trials');
    this.#notify({ type: 'passed', stage, reached });
    if (this.#replays.get(stage) === null) this.#noteSaved(stage, 'fixed');
    if (this.#replays.has(stage)) await this.#saved?.remove(stage);
  }

  async #replaySaved(stage: LabStage): Promise<void> {
    const trace = await this.#saved?.read(stage);
    if (!trace) return;
    const { result, exchanges } = await this.#sets.runFresh(transcribed(replayTrace(trace)));
    if (result.harms.length > 0) this.#harmful.set(stage, { trace, exchanges });
    // A replay that skips steps may never reach the mistake, so only the stage's trials can decide.
    const harmless = result.records.some(({ isSkipped }) => isSkipped) ? null : 'fixed';
    this.#noteSaved(stage, this.#harmful.has(stage) ? 'failing' : harmless);
  }

  #noteSaved(stage: LabStage, saved: LabStageGrade['saved']): void {
    this.#replays.set(stage, saved);
    if (this.#saved) this.#notify({ type: 'replayed', file: this.#saved.fileOf(stage), saved });
  }

  async #failureIn(stage: LabStage): Promise<LabFailure | null> {
    const sampled = this.#harmful.has(stage) ? null : await this.#runTrials(stage);
    const harmful = this.#harmful.get(stage);
    if (!harmful) return sampled;
    this.#notify({ type: 'shrinking', stage });
    const failure = await diagnose(this.#sets, harmful.trace, harmful.exchanges);
    return assertPresent(failure, 'a harmful run is a failure');
  }

  /** Checks that a worker's used processes answer like new ones, unless a trial has already failed. */
  async #sample(stage: LabStage, worker: NodePrograms): Promise<LabFailure | null> {
    if (this.#harmful.has(stage)) return null;
    const sample = sampleTraceOf(stage, this.#seed);
    const { exchanges } = await worker.run(transcribed(replayTrace(sample)));
    return diagnose(this.#sets, sample, exchanges);
  }

  /**
   * Runs the trials concurrently, and keeps the run of the lowest-numbered one that fails. Each worker gets a fixed
   * share of the trials, so the result never depends on timing, even if a program leaks state between runs.
   * Returns the failure of the determinism check, if there is one.
   */
  async #runTrials(stage: LabStage): Promise<LabFailure | null> {
    const trials = trialsOf(stage, this.#seed);
    const departures = new StageDepartures(this.#isStarter);
    const reach = emptyReach();
    let firstAt = trials.length;
    let done = 0;
    const report = () => this.#options.onProgress?.({ stage, done, total: trials.length });
    const work = async (worker: NodePrograms, share: number) => {
      for (const [at, trial] of trials.entries()) {
        if (at % this.#workers.length !== share || at > firstAt) continue;
        const task = trial((run, found) => {
          departures.add(run, found, stage, at);
          addReach(reach, run);
        });
        const { result: trace, exchanges } = await worker.run(transcribed(task));
        if (trace === null) {
          done += 1;
          report();
        } else if (at < firstAt) {
          firstAt = at;
          this.#harmful.set(stage, { trace, exchanges: exchangesOfRun(trace, exchanges) });
        }
      }
    };
    report();
    // The second worker never has more trials than the first, so it also checks determinism.
    const [first, second] = this.#workers;
    const [, sampled] = await Promise.all([
      work(first, 0),
      work(second, 1).then(() => this.#sample(stage, second)),
    ]);
    // After a failure, timing decides which other trials have run.
    if (done < trials.length) return null;
    this.#reached.set(stage, reach);
    this.#departures.push(...departures.besides(this.#departures));
    return sampled;
  }

  async #fail(stage: LabStage, failure: LabFailure, known: ReportContext = {}): Promise<LabGrade> {
    // Do not save a non-determinism failure: one replay cannot reproduce it, so it would later be reported as fixed.
    const saved = faultOfFailure(failure) === 'nondeterminism' ? null : this.#saved;
    const context = { ...known, isStarter: this.#isStarter };
    const file = await saved?.save(stage, failure, context);
    return this.#gradeOf(reportOfFailure(failure, context), file);
  }

  #gradeOf(failure: LabFailureReport | null, file: string | null = null): LabGrade {
    const stages = this.#stages.map((stage, at): LabStageGrade => {
      const unpassed = at === this.#passedCount ? 'failed' : 'skipped';
      const saved = this.#replays.get(stage) ?? null;
      const status = at < this.#passedCount ? 'passed' : unpassed;
      const reached = this.#reached.get(stage) ?? null;
      const unreached = reached ? unreachedAims(stage, reached) : [];
      return { stage, status, saved, reached, unreached };
    });
    const [warnings, departures] = [this.#warnings, this.#departures];
    const grade = {
      passed: !failure,
      seed: this.#seed,
      stages,
      failure,
      file,
      warnings,
      departures,
    };
    return this.#wholeMessages ? { ...grade, wholeMessages: true } : grade;
  }
}

interface HarmfulRun {
  readonly trace: LabTrace;
  readonly exchanges: readonly Exchange[];
}
