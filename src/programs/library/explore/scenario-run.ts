/** Runs the scenario of an exploration once, on an endpoint of its own, and carries out its fault. */

import { setTimeout as sleep } from 'node:timers/promises';
import { badOption, LetoError } from '../../../core/base/index.ts';
import type { CallRelay, ClusterVerbs, CommandRecording } from '../../../engines/cluster/index.ts';
import type { ExploreSettings } from './explore-options.ts';
import { type FaultName, type Target, toTrap } from './plan.ts';

/** What each run of a scenario gets. */
export interface ExploreContext {
  /** The Redis URL for the application. Each run has another. */
  readonly url: string;
  /**
   * Runs the operation to test while one of its commands meets a fault. Call it once. It resolves with how the operation
   * has settled, when the fault has ended and the cluster is ready. A failed assertion in the operation fails the run.
   */
  readonly underFaults: <T>(operation: () => T) => Promise<PromiseSettledResult<Awaited<T>>>;
}

export type Scenario = (context: ExploreContext) => unknown;

/** The cluster that is explored. */
export interface ExploredCluster {
  readonly verbs: ClusterVerbs;
  readonly callRelay: CallRelay;
  reset(): Promise<void>;
  waitForReady(): Promise<void>;
  urlOf(port: number): string;
}

export interface RunOutcome {
  /** Null if the scenario has passed. */
  readonly failure: { readonly error: unknown } | null;
  /** The command that has met the fault. */
  readonly hit: string | null;
  /** Null if the scenario has not called `underFaults`. */
  readonly recording: CommandRecording | null;
  readonly settled: PromiseSettledResult<unknown> | null;
}

/** The scenario's steps before and after its operation each have this much more time than the operation. */
const scenarioExtraMs = 30_000;
/** About how long the nodes take to start again. That time is part of an outage. */
const restartMs = 200;
const handshakeRoundsMax = 10;

export class ScenarioRun {
  readonly #cluster: ExploredCluster;
  readonly #settings: ExploreSettings;
  readonly #signal: AbortSignal;
  readonly #target: Target | null;
  readonly #lingerMs: number;
  /** Rejects when the scenario has run out of time. */
  readonly #late = Promise.withResolvers<never>();
  #timer: NodeJS.Timeout | undefined;
  #port = 0;
  #isOver = false;
  #operation: Promise<unknown> | null = null;
  #fault: Promise<void> = Promise.resolve();
  /** An error of the cluster or of the test, for which the application is not to blame. */
  #trouble: { readonly error: unknown } | null = null;
  #outcome: RunOutcome = { failure: null, hit: null, recording: null, settled: null };

  /** The fault waits `lingerMs` for its command after the operation has settled. `signal` ends the run early. */
  constructor(
    cluster: ExploredCluster,
    settings: ExploreSettings,
    signal: AbortSignal,
    target: Target | null,
    lingerMs: number,
  ) {
    this.#cluster = cluster;
    this.#settings = settings;
    this.#signal = signal;
    this.#target = target;
    this.#lingerMs = lingerMs;
  }

  /** @throws the reason of `signal`, and what keeps the cluster from carrying out the fault */
  async run(scenario: Scenario): Promise<RunOutcome> {
    const cluster = this.#cluster;
    this.#signal.throwIfAborted();
    await cluster.reset();
    this.#port = await cluster.callRelay('openEndpoint', true);
    const abort = () => this.#late.reject(this.#signal.reason);
    this.#signal.addEventListener('abort', abort);
    try {
      this.#signal.throwIfAborted();
      this.#limitScenario('reached underFaults');
      await Promise.race([this.#play(scenario), this.#late.promise]);
    } catch (error) {
      this.#fail(error);
    }
    this.#isOver = true;
    clearTimeout(this.#timer);
    this.#signal.removeEventListener('abort', abort);
    if (this.#outcome.hit !== null) await this.#fault.catch(() => {});
    await cluster.callRelay('closeEndpoint', this.#port);
    this.#signal.throwIfAborted();
    if (this.#trouble) throw this.#trouble.error;
    return this.#outcome;
  }

  async #play(scenario: Scenario): Promise<void> {
    const underFaults: ExploreContext['underFaults'] = (operation) => {
      const settled = this.#underFaults(operation);
      this.#operation ??= settled.catch(() => {});
      return settled;
    };
    await scenario({ url: this.#cluster.urlOf(this.#port), underFaults });
    if (this.#operation && !this.#outcome.recording && !this.#outcome.failure && !this.#trouble)
      this.#refuse('the scenario has ended before its operation; await underFaults()');
  }

  async #underFaults<T>(operation: () => T): Promise<PromiseSettledResult<Awaited<T>>> {
    if (typeof operation !== 'function')
      this.#refuse('underFaults() needs a function, as in underFaults(() => app.pay())');
    if (this.#operation || this.#isOver)
      this.#refuse('a scenario may call underFaults() only once; put all steps into one operation');
    clearTimeout(this.#timer);
    const { callRelay } = this.#cluster;
    await this.#step(() => this.#beginRecording());
    const settled = await this.#settle(operation);
    const recording = await this.#step(() =>
      callRelay('endRecording', this.#port, settled ? this.#lingerMs : 0),
    );
    await this.#fault;
    if (this.#outcome.hit !== null) await this.#step(() => callRelay('untilQuiet', this.#port));
    this.#outcome = { ...this.#outcome, recording, settled };
    this.#limitScenario('ended after underFaults');
    if (settled?.status === 'rejected' && isFailedCheck(settled.reason))
      throw this.#fail(settled.reason);
    if (settled) return settled;
    const message = `the operation has not settled within ${this.#settings.timeoutMs / 1000} s, so the application hangs or has crashed; if it is only slow, raise timeoutMs`;
    throw this.#fail(new LetoError('LETO_TIMED_OUT', message));
  }

  /**
   * First lets the application finish its handshakes, so that each run records the same commands. The relay cannot wait for
   * that alone, because an application in this thread is also silent while the thread is busy.
   */
  async #beginRecording(): Promise<void> {
    const { callRelay } = this.#cluster;
    for (let round = 0; round < handshakeRoundsMax; round += 1)
      if (!(await callRelay('isConnecting', this.#port))) break;
    await callRelay('beginRecording', this.#port, this.#target && toTrap(this.#target));
  }

  /** Runs the operation beside its fault. Resolves with null if it does not settle. The fault's time does not count. */
  async #settle<T>(operation: () => T): Promise<PromiseSettledResult<Awaited<T>> | null> {
    const { promise, resolve } = Promise.withResolvers<PromiseSettledResult<Awaited<T>> | null>();
    let isSettled = false;
    const startTimer = () => {
      if (!isSettled && !this.#isOver)
        this.#timer = setTimeout(resolve, this.#settings.timeoutMs, null);
    };
    startTimer();
    this.#fault = this.#step(async () => {
      const hit = await this.#cluster.callRelay('untilHit', this.#port);
      if (hit === null || !this.#target || this.#isOver) return;
      this.#outcome = { ...this.#outcome, hit };
      clearTimeout(this.#timer);
      await this.#carryOut(this.#target.fault);
      startTimer();
    });
    this.#fault.catch(() => resolve(null));
    void Promise.allSettled([Promise.try(operation)]).then(([result]) => resolve(result));
    const settled = await promise;
    isSettled = true;
    clearTimeout(this.#timer);
    return settled;
  }

  /** The relay has already lost the request or the reply, or has made the endpoint hang or cut it. */
  async #carryOut(fault: FaultName): Promise<void> {
    const { verbs, callRelay, waitForReady } = this.#cluster;
    const { hangMs, outageMs } = this.#settings;
    const wait = (ms: number) => sleep(Math.max(0, ms), undefined, { signal: this.#signal });
    const steps: Record<FaultName, () => unknown> = {
      'lost-request': () => {},
      'lost-reply': () => {},
      hang: () => wait(hangMs),
      demotion: () => verbs.transfer().then(waitForReady),
      outage: async () => {
        const endMs = performance.now() + outageMs;
        await verbs.kill('all');
        await wait(outageMs - restartMs);
        await verbs.restart('all');
        await wait(endMs - performance.now());
      },
    };
    await steps[fault]();
    await callRelay('heal', this.#port);
    await waitForReady();
  }

  /** Runs a step of the library's own. Its error ends the exploration, whatever the scenario makes of it. */
  async #step<T>(work: () => Promise<T>): Promise<T> {
    try {
      const result = await work();
      if (this.#isOver) throw badOption('this run of explore() is over');
      return result;
    } catch (error) {
      if (!this.#isOver) this.#trouble ??= { error };
      throw error;
    }
  }

  #refuse(message: string): never {
    this.#trouble ??= { error: badOption(message) };
    throw this.#trouble.error;
  }

  #fail(error: unknown): unknown {
    if (!this.#outcome.failure) this.#outcome = { ...this.#outcome, failure: { error } };
    return error;
  }

  #limitScenario(goal: string): void {
    if (this.#isOver) return;
    const ms = this.#settings.timeoutMs + scenarioExtraMs;
    const message = `the scenario has not ${goal} within ${ms / 1000} s; if it needs longer, raise timeoutMs`;
    this.#timer = setTimeout(() => this.#late.reject(new LetoError('LETO_TIMED_OUT', message)), ms);
  }
}

/** Knows the errors of `node:assert`, Chai, Vitest and Jest. */
function isFailedCheck(error: unknown): boolean {
  if (typeof error !== 'object' || error === null) return false;
  return (
    'matcherResult' in error ||
    ('actual' in error && 'expected' in error) ||
    error.constructor?.name === 'AssertionError'
  );
}
