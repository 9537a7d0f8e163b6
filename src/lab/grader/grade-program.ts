/** Grades a student's program: checks that it starts, replays saved failures, then runs each stage's trials. */

import { assertPresent } from '../../core/base/index.ts';
import {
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
  trialRoundsMax,
  trialsOf,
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
import { sampleTraceOf } from './nondeterminism.ts';
import { type LabProgram, type ProgramSet, ProgramSets } from './program-sets.ts';
import { SavedFailures } from './saved-failures.ts';
import { hasStarter } from './snapshot-advice.ts';
import { StageFindings } from './stage-findings.ts';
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
  readonly #workers: readonly [ProgramSet, ProgramSet];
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
  /** What the trials of each stage have shown, once all of them have passed. */
  readonly #findings = new Map<LabStage, StageFindings>();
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
    const { stages = stagesOfVersion(this.#sets.terms.version) } = this.#options;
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
    for (const stage of this.#stages) await this.#replaySaved(stage);
    for (const stage of this.#stages) {
      if (!this.#canRun(stage)) return this.#gradeOf(reportOfNoSnapshots(start, this.#options));
      const failure = await this.#failureIn(stage);
      if (failure) return this.#fail(stage, failure);
      const findings = assertPresent(this.#findings.get(stage), 'a stage passes by its trials');
      const refusal = findings.refusal(start) ?? this.#strictRefusal();
      if (refusal) return this.#gradeOf(refusal);
      await this.#pass(stage, findings.reach.total);
    }
    return this.#gradeOf(null);
  }

  #strictRefusal(): LabFailureReport | null {
    const departure = this.#options.strict && this.#departures.find(({ rule }) => !isAdvice(rule));
    return departure ? reportOfDeparture(departure, 'a strict check fails on a warning') : null;
  }

  #canRun(stage: LabStage): boolean {
    return stage !== 'snapshots' || this.#sets.terms.version >= snapshotsVersion;
  }

  async #pass(stage: LabStage, reached: LabReach): Promise<void> {
    this.#passedCount += 1;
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
    const sampled = this.#harmful.has(stage) ? null : await this.#runRounds(stage);
    const harmful = this.#harmful.get(stage);
    if (!harmful) return sampled;
    this.#notify({ type: 'shrinking', stage });
    const failure = await diagnose(this.#sets, harmful.trace, harmful.exchanges);
    return assertPresent(failure, 'a harmful run is a failure');
  }

  /** Checks that a worker's used processes answer like new ones, unless a trial has already failed. */
  async #sample(stage: LabStage, worker: ProgramSet): Promise<LabFailure | null> {
    if (this.#harmful.has(stage)) return null;
    const sample = sampleTraceOf(stage, this.#seed);
    const { exchanges } = await worker.run(transcribed(replayTrace(sample)));
    return diagnose(this.#sets, sample, exchanges);
  }

  /** Runs rounds of trials until they have reached the stage's aims. Returns the failure of the determinism check. */
  async #runRounds(stage: LabStage): Promise<LabFailure | null> {
    const findings = new StageFindings(stage, this.#isStarter);
    const sampled = await this.#runTrials(stage, 0, findings);
    const goesOn = () => !sampled && !this.#harmful.has(stage) && findings.needsMoreTrials;
    for (let round = 1; round < trialRoundsMax && goesOn(); round += 1)
      await this.#runTrials(stage, round, findings);
    // After a failure, timing decides which other trials have run.
    if (this.#harmful.has(stage)) return null;
    this.#findings.set(stage, findings);
    this.#departures.push(...findings.departures.besides(this.#departures));
    return sampled;
  }

  /**
   * Runs one round of trials concurrently, and keeps the run of the lowest-numbered one that fails. Each worker gets
   * a fixed share of the trials, so the result never depends on timing, even if a program leaks state between runs.
   * The first round also checks determinism, and returns that failure if there is one.
   */
  async #runTrials(
    stage: LabStage,
    round: number,
    findings: StageFindings,
  ): Promise<LabFailure | null> {
    const trials = trialsOf(stage, this.#seed, round);
    const rounds = Array.from({ length: round }, (_, at) => trialsOf(stage, this.#seed, at));
    const earlier = rounds.flat().length;
    let firstAt = trials.length;
    let done = earlier;
    const report = () =>
      this.#options.onProgress?.({ stage, done, total: earlier + trials.length });
    const work = async (worker: ProgramSet, share: number) => {
      for (const [at, trial] of trials.entries()) {
        if (at % this.#workers.length !== share || at > firstAt) continue;
        const task = trial((run, found) => findings.add(run, found, earlier + at));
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
      work(second, 1).then(() => (round === 0 ? this.#sample(stage, second) : null)),
    ]);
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
      const { total: reached = null, unreached = [] } = this.#findings.get(stage)?.reach ?? {};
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
    return this.#options.wholeMessages ? { ...grade, wholeMessages: true } : grade;
  }
}

interface HarmfulRun {
  readonly trace: LabTrace;
  readonly exchanges: readonly Exchange[];
}
