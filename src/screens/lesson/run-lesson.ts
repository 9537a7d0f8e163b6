/**
 * Runs a lesson step by step: announces each step, waits until the student has done it or performs
 * it on request (step-run.ts), and goes on, back or over it again.
 */

import { LetoError } from '../../core/base/index.js';
import { isSupported } from '../../core/control/index.js';
import { ActionRunner } from './action-runner.js';
import type { Lesson, Step } from './lesson.js';
import type { LessonCluster, LessonRequest, LessonUi } from './lesson-environment.js';
import type { LessonOutcome } from './lesson-events.js';
import { playFirstElection } from './lesson-start.js';
import { abortable, SceneReader } from './scene-reader.js';
import { type LessonOptions, StepRun } from './step-run.js';

/**
 * Runs a lesson on a cluster that is ready, and resolves with its outcome. A lesson that fails or
 * times out is an outcome, not an error.
 * @throws {LetoError} for errors that waiting does not cure, such as LETO_CLUSTER_GONE
 */
export async function runLesson(
  lesson: Lesson,
  cluster: LessonCluster,
  ui: LessonUi,
  options: LessonOptions,
): Promise<LessonOutcome> {
  const outcome = await new LessonRun(lesson, cluster, ui, options).outcome();
  ui.emit({ type: 'end', outcome });
  return outcome;
}

class LessonRun {
  readonly #lesson: Lesson;
  readonly #cluster: LessonCluster;
  readonly #ui: LessonUi;
  readonly #options: LessonOptions;
  #reader: SceneReader;
  #runner: ActionRunner;
  /** The step that the lesson is at, from 0 on. */
  #at = 0;
  /** The step with which the cluster began, from 0 on. */
  #clusterStart = 0;

  constructor(lesson: Lesson, cluster: LessonCluster, ui: LessonUi, options: LessonOptions) {
    this.#lesson = lesson;
    this.#cluster = cluster;
    this.#ui = ui;
    this.#options = options;
    this.#reader = new SceneReader(cluster, options.signal);
    this.#runner = new ActionRunner(cluster, ui, options.signal);
  }

  async outcome(): Promise<LessonOutcome> {
    const { name, title, teaches, section, steps } = this.#lesson;
    const nodes = this.#cluster.view().nodes.map(({ id, respPort }) => ({ id, port: respPort }));
    this.#ui.emit({ type: 'lesson', name, title, teaches, section, steps: steps.length, nodes });
    try {
      const first = (this.#options.firstStep ?? 1) - 1;
      if (first > 0) await this.#goBackTo(first);
      else await this.#takeControl();
      while (this.#at < steps.length) await this.#runCurrentStep();
      const isRaft = isSupported(this.#cluster.view(), 'guarantees');
      return { type: 'done', promises: isRaft ? this.#reader.witness.heldGuarantees() : [] };
    } catch (error) {
      return this.#outcomeOf(error);
    }
  }

  async #runCurrentStep(): Promise<void> {
    const step = this.#lesson.steps[this.#at];
    if (!step) return;
    if (step.newCluster && this.#at !== this.#clusterStart) await this.#renew(this.#at);
    await this.#prepare(step).catch(async (error: unknown) => {
      if (this.#options.isAuto || !isOffPath(error)) throw error;
      // The class has changed the cluster while it read the last answer.
      await this.#goBackTo(this.#at);
      await this.#prepare(step);
    });
    const request = await this.#run(step, this.#ui, this.#options);
    if (request === 'go') this.#at += 1;
    else await this.#goBackTo(Math.max(0, request === 'back' ? this.#at - 1 : this.#at));
  }

  async #prepare({ preparation }: Step): Promise<void> {
    for (const hidden of preparation) await this.#runUnseen(hidden);
  }

  async #runUnseen(step: Step): Promise<void> {
    await this.#prepare(step);
    await this.#run(step, quietUi, { ...this.#options, isAuto: true });
  }

  #run(step: Step, ui: LessonUi, options: LessonOptions): Promise<LessonRequest> {
    this.#runner.reportTo(ui);
    const next = this.#lesson.steps[this.#at + 1]?.title ?? null;
    const place = { number: this.#at + 1, next };
    return new StepRun(step, place, this.#reader, this.#runner, ui, options).untilLeft();
  }

  /**
   * Begins a step again. The log of a cluster cannot be turned back, so a new cluster is brought to
   * where the step began.
   */
  async #goBackTo(target: number): Promise<void> {
    const { steps } = this.#lesson;
    const isStart = (step: Step, at: number) => at <= target && step.newCluster !== undefined;
    const start = Math.max(0, steps.findLastIndex(isStart));
    await this.#renew(start, target);
    for (this.#at = start; this.#at < target; this.#at += 1) {
      const step = steps[this.#at];
      if (step) await this.#runUnseen(step);
    }
  }

  /** Starts the cluster that the step `at` begins with, on the way to the step `target`. */
  async #renew(at: number, target = at): Promise<void> {
    const { signal } = this.#options;
    this.#ui.emit({ type: 'newCluster', number: target + 1, isReplayed: at < target });
    const settings = this.#lesson.steps[at]?.newCluster ?? this.#lesson.settings;
    // The commands that still wait end with their cluster.
    this.#runner.reportTo(quietUi);
    await abortable(this.#cluster.renew(settings), signal);
    this.#clusterStart = at;
    this.#runner = new ActionRunner(this.#cluster, quietUi, signal);
    await this.#takeControl();
  }

  async #takeControl(): Promise<void> {
    const { signal } = this.#options;
    if (this.#lesson.controlsTime) await playFirstElection(this.#cluster, signal);
    this.#reader = new SceneReader(this.#cluster, signal);
  }

  #outcomeOf(error: unknown): LessonOutcome {
    const at = `step ${this.#at + 1} of ${this.#lesson.steps.length}`;
    if (this.#options.signal.aborted) return { type: 'stopped', why: `stopped in ${at}` };
    if (!(error instanceof LetoError)) throw error;
    const why = `${at}: ${error.message}`;
    if (error.code === 'LETO_LESSON_FAILED') return { type: 'failed', why };
    if (error.code === 'LETO_TIMED_OUT') return { type: 'timedOut', why };
    throw error;
  }
}

function isOffPath(error: unknown): boolean {
  return error instanceof LetoError && error.code === 'LETO_TIMED_OUT';
}

/** Stands in for the student while earlier steps are done again. */
const quietUi: LessonUi = {
  pausesAfterSteps: false,
  emit: () => {},
  takeRequest: () => 'go',
};
