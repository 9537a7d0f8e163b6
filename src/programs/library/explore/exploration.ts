/** Runs a scenario once without a fault, and then once for each run of its plan. */

import { badOption, LetoError } from '../../../core/base/index.ts';
import { recordedCommandsMax } from '../../../engines/cluster/index.ts';
import type { ExploreSettings } from './explore-options.ts';
import {
  describeError,
  describeFault,
  describeFinding,
  type ExploreRun,
  type Finding,
  toExploreError,
} from './failures.ts';
import { dependsOnTiming, formatTarget, Plan, type Target } from './plan.ts';
import {
  type ExploredCluster,
  type RunOutcome,
  type Scenario,
  ScenarioRun,
} from './scenario-run.ts';

/** What `explore` resolves with. */
export interface ExploreResult {
  /** How many runs have passed: the one without a fault, and each whose fault has hit. */
  readonly runs: number;
  /** The planned runs whose command depends on timing and did not come again, such as one more poll. They are not in `runs`. */
  readonly skipped: readonly ExploreRun[];
}

/** How long the first run goes on recording after the operation, which may have woken a worker. */
const recordingLingerMs = 100;
/** For each attempt at a run, how long its fault waits for a command that comes in the background. */
const lingersMs = [150, 400, 1500];
/** How many attempts a run gets whose command depends on timing. */
const timingAttemptsMax = 2;
/** How many more attempts a run gets because they have shown random parts of keys. */
const learningAttemptsMax = 3;
const progressIntervalMs = 5000;
const noCommandMessage =
  'no command that a fault could hit has reached url during underFaults(); give the application that url, and await its work in the operation';
const noOperationMessage = 'the scenario has not called underFaults()';

export class Exploration {
  readonly #cluster: ExploredCluster;
  readonly #scenario: Scenario;
  readonly #settings: ExploreSettings;
  readonly #signal: AbortSignal;
  readonly #findings: Finding[] = [];
  readonly #skipped: ExploreRun[] = [];
  #runs = 0;
  #shownAtMs = performance.now();

  constructor(
    cluster: ExploredCluster,
    scenario: Scenario,
    settings: ExploreSettings,
    signal: AbortSignal,
  ) {
    this.#cluster = cluster;
    this.#scenario = scenario;
    this.#settings = settings;
    this.#signal = signal;
  }

  async run(): Promise<ExploreResult> {
    const { only } = this.#settings;
    if (only) await this.#tryFault(() => only, null);
    else await this.#tryAll(await this.#record());
    const [first, ...others] = this.#findings;
    if (first) throw toExploreError([first, ...others], this.#runs);
    return { runs: this.#runs, skipped: this.#skipped };
  }

  async #record(): Promise<Plan> {
    const { failure, recording, settled } = await this.#runOnce(null, recordingLingerMs);
    this.#runs += 1;
    if (failure) throw faultFreeError(failure.error, 'scenario');
    if (!recording) throw badOption(noOperationMessage);
    const { faults, maxRuns } = this.#settings;
    const { commands } = recording;
    const plan = new Plan(commands, faults);
    // Otherwise an operation with a typo would pass every run.
    if (settled?.status === 'rejected') throw faultFreeError(settled.reason, 'operation');
    if (plan.runs.length === 0) throw new LetoError('LETO_FAULT_MISSED', noCommandMessage);
    if (commands.length >= recordedCommandsMax)
      throw badOption(
        `the operation sends ${recordedCommandsMax} commands or more; explore a shorter one`,
      );
    if (plan.runs.length < maxRuns) return plan;
    throw badOption(
      `the operation's ${commands.length} commands need ${plan.runs.length + 1} runs, and maxRuns is ${maxRuns}; ` +
        'explore a shorter operation, choose fewer faults, or raise maxRuns',
    );
  }

  async #tryAll(plan: Plan): Promise<void> {
    for (const [done, run] of plan.runs.entries()) {
      this.#showProgress(done + 1, plan.runs.length + 1);
      await this.#tryFault(() => plan.targetOf(run), plan);
    }
    if (this.#runs === 1 && this.#findings.length === 0)
      throw new LetoError(
        'LETO_FAULT_MISSED',
        'no fault has hit, because the operation sent its commands only in the first run',
      );
  }

  /** Repeats the run until its fault hits. `aim` may change with what `plan` learns from a miss. */
  async #tryFault(aim: () => Target, plan: Plan | null): Promise<void> {
    let learned = 0;
    for (let attempt = 0; attempt < lingersMs.length;) {
      const target = aim();
      const outcome = await this.#runOnce(target, lingersMs[attempt] ?? 0);
      const { failure, hit, recording } = outcome;
      if (failure || hit !== null) return this.#count(target, outcome);
      if (!recording) throw badOption(noOperationMessage);
      if (learned < learningAttemptsMax && plan?.learnRandomParts(recording)) learned += 1;
      else attempt += 1;
      if (attempt >= timingAttemptsMax && plan && dependsOnTiming(target, recording))
        return void this.#skipped.push(toRun(target, null));
    }
    const run = toRun(aim(), null);
    const circumstance = `${run.fault} could not hit ${run.command}`;
    this.#findings.push({
      failure: { ...run, error: missError(run.command, plan === null) },
      circumstance,
    });
  }

  #count(target: Target, { failure, hit }: RunOutcome): void {
    if (hit !== null) this.#runs += 1;
    if (!failure) return;
    const run = toRun(target, hit);
    const circumstance = hit === null ? 'no fault had hit' : describeFault(run, this.#settings);
    this.#findings.push({ failure: { ...run, ...failure }, circumstance });
  }

  #runOnce(target: Target | null, lingerMs: number): Promise<RunOutcome> {
    return new ScenarioRun(this.#cluster, this.#settings, this.#signal, target, lingerMs).run(
      this.#scenario,
    );
  }

  /** Also names the first failure, which a test runner's timeout would otherwise hide. */
  #showProgress(done: number, total: number): void {
    if (performance.now() - this.#shownAtMs < progressIntervalMs) return;
    this.#shownAtMs = performance.now();
    const [first] = this.#findings;
    const failed = first
      ? `; ${this.#findings.length} failed, first when ${describeFinding(first)}`
      : '';
    process.stderr.write(`leto-cluster: explore() has done ${done} of ${total} runs${failed}\n`);
  }
}

function toRun(target: Target, hit: string | null): ExploreRun {
  return { fault: target.fault, command: hit ?? target.pattern, only: formatTarget(target) };
}

function faultFreeError(error: unknown, what: 'scenario' | 'operation'): LetoError {
  const message = `the ${what} failed without any fault: ${describeError(error)}`;
  return Object.assign(new LetoError('LETO_SCENARIO_FAILED', message), {
    failures: [],
    runs: 1,
    cause: error,
  });
}

function missError(command: string, isOnly: boolean): LetoError {
  return new LetoError(
    'LETO_FAULT_MISSED',
    `${command} did not come again in ${lingersMs.length} attempts, so its fault was not tested. ` +
      (isOnly
        ? 'Copy the option only from a failure of this scenario'
        : 'Start a new instance of the application in each run, and let the operation do the same each time'),
  );
}
