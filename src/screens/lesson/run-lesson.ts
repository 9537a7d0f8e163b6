/**
 * Runs a lesson step by step. Each step (step-run.ts) is shown, and then done by the student or performed on request.
 * The student can then advance, go back or repeat the step.
 */

import { LetoError } from '../../core/base/index.ts';
import { type ClusterView, isSupported } from '../../core/control/index.ts';
import { ActionRunner } from './action-runner.ts';
import type { Lesson, LessonSettings, Step } from './lesson.ts';
import type { LessonCluster, LessonUi } from './lesson-environment.ts';
import type { LessonOutcome } from './lesson-events.ts';
import { StepPlayback, settle } from './playback.ts';
import { abortable, SceneReader } from './scene-reader.ts';
import { type LessonOptions, type StepExit, StepRun } from './step-run.ts';

/** How often a step is set up on a new cluster while the student keeps changing that cluster too. */
const setUpTriesMax = 5;

/**
 * Runs a lesson on a cluster that is ready, and resolves with its outcome. A lesson that fails or times out is an
 * outcome, not an error.
 * @throws {LetoError} for unrecoverable errors, such as LETO_CLUSTER_GONE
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
  /** The zero-based index of the current step. */
  #at = 0;
  /** The zero-based index of the step at which the current cluster was started. */
  #clusterStart = 0;

  constructor(lesson: Lesson, cluster: LessonCluster, ui: LessonUi, options: LessonOptions) {
    this.#lesson = lesson;
    this.#cluster = cluster;
    this.#ui = ui;
    this.#options = options;
    this.#reader = this.#newReader();
    this.#runner = new ActionRunner(cluster, ui, options.signal);
  }

  async outcome(): Promise<LessonOutcome> {
    const { name, title, teaches, section, steps } = this.#lesson;
    const nodes = this.#cluster.view().nodes.map(({ id, respPort }) => ({ id, port: respPort }));
    this.#ui.emit({ type: 'lesson', name, title, teaches, section, steps: steps.length, nodes });
    try {
      this.#at = (this.#options.firstStep ?? 1) - 1;
      let exit: StepExit = this.#at > 0 ? 'repeat' : 'go';
      if (exit === 'go') await this.#takeControl(this.#lesson.settings);
      for (let step = steps[this.#at]; step; step = steps[this.#at]) {
        await this.#setUp(step, exit !== 'go');
        exit = await this.#run(step, this.#ui, this.#options, exit === 'redo');
        if (exit === 'go') this.#at += 1;
        else if (exit === 'back') this.#at = Math.max(0, this.#at - 1);
      }
      const isRaft = isSupported(this.#cluster.view(), 'guarantees');
      return { type: 'done', promises: isRaft ? this.#reader.checker.heldGuarantees() : [] };
    } catch (error) {
      return this.#outcomeOf(error);
    }
  }

  #newReader(): SceneReader {
    const { isAuto, signal } = this.#options;
    // Without a screen, a program may be giving the commands, and it must find the cluster as it left it.
    const hasPerson = this.#ui.showDetour !== undefined && !isAuto;
    return new SceneReader(this.#cluster, signal, this.#lesson.undoesDetours && hasPerson);
  }

  /** Brings a cluster into the state in which the current step begins. */
  async #setUp(step: Step, needsNewCluster: boolean): Promise<void> {
    const target = this.#at;
    for (let tries = 1; ; tries += 1) {
      const isReplayed = needsNewCluster || tries > 1 || this.#reader.detour.needsUndoing;
      const isLast = tries === setUpTriesMax;
      try {
        await this.#tryToSetUp(step, target, isReplayed);
        if (isLast || !this.#reader.detour.needsUndoing) return;
      } catch (error) {
        if (isLast || !this.#mayBlameStudent(error, isReplayed)) throw error;
      }
    }
  }

  async #tryToSetUp(step: Step, target: number, isReplayed: boolean): Promise<void> {
    if (isReplayed) await this.#goBackTo(target);
    else if (step.newCluster && target !== this.#clusterStart) await this.#renew(target);
    await this.#prepare(step);
  }

  /** True if a setup may have failed because the student changed the cluster, during it or after the previous step. */
  #mayBlameStudent(error: unknown, isReplayed: boolean): boolean {
    if (this.#options.isAuto || this.#options.signal.aborted) return false;
    return this.#reader.detour.needsUndoing || (!isReplayed && isTimeout(error));
  }

  async #prepare({ preparation, opening }: Step): Promise<void> {
    if (preparation.length > 0) this.#ui.setActivity?.('preparing');
    for (const hidden of preparation) await this.#runUnseen(hidden);
    if (opening) await this.#runUnseen(opening);
  }

  async #runUnseen(step: Step): Promise<void> {
    await this.#prepare(step);
    if (!this.#reader.detour.needsUndoing)
      await this.#run(step, quietUi, { ...this.#options, isAuto: true });
  }

  #run(step: Step, ui: LessonUi, options: LessonOptions, isRedone = false): Promise<StepExit> {
    this.#runner.reportTo(ui);
    const next = this.#lesson.steps[this.#at + 1]?.title ?? null;
    const place = { number: this.#at + 1, next };
    return new StepRun(step, place, this.#reader, this.#runner, ui, options).untilLeft(isRedone);
  }

  /**
   * Restarts the lesson at step `target`. A cluster cannot be rewound, so this starts a fresh cluster and silently
   * replays the earlier steps.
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

  /** Starts a fresh cluster for the lesson step at index `at`. `target` is the step that the student will see next. */
  async #renew(at: number, target = at): Promise<void> {
    const { signal } = this.#options;
    this.#ui.setActivity?.('preparing');
    this.#ui.emit({ type: 'newCluster', number: target + 1, isReplayed: at < target });
    const settings = this.#lesson.steps[at]?.newCluster ?? this.#lesson.settings;
    // Pending commands will fail when the old cluster stops, so hide their replies.
    this.#runner.reportTo(quietUi);
    await abortable(this.#cluster.renew(settings), signal);
    this.#clusterStart = at;
    this.#runner = new ActionRunner(this.#cluster, quietUi, signal);
    await this.#takeControl(settings);
  }

  async #takeControl({ firstLeader = true }: LessonSettings): Promise<void> {
    const { signal } = this.#options;
    if (this.#lesson.controlsTime)
      await (firstLeader ? playFirstElection(this.#cluster, signal) : settle(this.#cluster));
    this.#reader = this.#newReader();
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

function isTimeout(error: unknown): boolean {
  return error instanceof LetoError && error.code === 'LETO_TIMED_OUT';
}

/** A UI that shows nothing and always continues, for hidden and replayed steps. */
const quietUi: LessonUi = {
  pausesAfterSteps: false,
  emit: () => {},
  takeRequest: () => 'go',
};

/**
 * Runs the first election of a cluster that started with time stopped. n1 campaigns first, and no other node's timer
 * can expire meanwhile, however busy the machine is. Lessons can therefore rely on specific nodes and terms.
 */
async function playFirstElection(cluster: LessonCluster, signal: AbortSignal): Promise<void> {
  const playback = new StepPlayback(cluster, 'fast', signal);
  await settle(cluster);
  while (!isAtRest(cluster.view()) && !playback.isExhausted) await playback.advance();
}

/** True once the first election has settled and no messages are pending, or once the user has resumed the clock. */
function isAtRest({ nodes, held, speed }: ClusterView): boolean {
  const isBehind = nodes.some(({ state, report }) => state !== 'dead' && !report?.commitIndex);
  return speed > 0 || (!isBehind && held.every(({ type }) => type === 'timer'));
}
