/**
 * One step of a lesson, from its announcement until the student leaves it. The student may do it in
 * any way, or ask for it to be done (action-runner.ts).
 */

import { LetoError, toErrorData } from '../base/index.js';
import type { ActionRunner } from './action-runner.js';
import { shellCommandOf } from './actions.js';
import type { Step } from './lesson.js';
import type { LessonRequest, LessonUi } from './lesson-environment.js';
import type { DoneBy } from './lesson-events.js';
import type { LessonScene } from './lesson-scene.js';
import { idsCalled } from './nouns.js';
import { abortable, type SceneReader } from './scene-reader.js';

export interface LessonOptions {
  /** True when the program performs every step, even one that is already complete. */
  readonly isAuto: boolean;
  /** How long one step may take, from when the program starts to perform it (milliseconds). */
  readonly stepTimeoutMs: number;
  readonly signal: AbortSignal;
}

/** How long a step waits for its commands to be possible before it is shown without them. */
const patienceMs = 3000;

export class StepRun {
  readonly #step: Step;
  readonly #place: { readonly number: number; readonly next: string | null };
  readonly #reader: SceneReader;
  readonly #runner: ActionRunner;
  readonly #ui: LessonUi;
  readonly #options: LessonOptions;
  /** The replies in this step to commands of the student or the program. */
  #replies: string[] = [];
  /** True once the program has performed the step. */
  #isPerformed = false;
  /** True while the program still has to perform it. */
  #isDue = false;
  /** The end of the time in which the program must complete the step. Null before it is asked to. */
  #deadlineMs: number | null = null;
  #requested: LessonRequest | null = null;
  #shownCommands = '';
  /** What kept the step from being complete when it was last looked at. Null before that. */
  #obstacle: string | null = null;

  constructor(
    step: Step,
    place: { readonly number: number; readonly next: string | null },
    reader: SceneReader,
    runner: ActionRunner,
    ui: LessonUi,
    options: LessonOptions,
  ) {
    this.#step = step;
    this.#place = place;
    this.#reader = reader;
    this.#runner = runner;
    this.#ui = ui;
    this.#options = options;
  }

  /** Resolves with the request that leaves the step: `go`, `repeat` or `back`. */
  async untilLeft(): Promise<LessonRequest> {
    await this.#announce();
    const deferred = this.#runner.deferredReplies();
    const scene = await this.#untilComplete();
    if (scene === null) return this.#requested ?? 'repeat';
    // No write is given up while time is stopped, so its reply comes in a later step.
    if (scene.view.speed > 0) await this.#awaitDeferred(deferred);
    this.#conclude(scene);
    if (!this.#ui.pausesAfterSteps) return 'go';
    for (;;) {
      await abortable(this.#reader.cluster.untilChange(false), this.#options.signal);
      const request = this.#ui.takeRequest();
      if (request !== null && request !== 'hint') return request;
    }
  }

  /** Shows the step once it can be done, since its commands depend on the scene. */
  async #announce(): Promise<void> {
    const { isAuto, stepTimeoutMs } = this.#options;
    const { title, instructions: words, question, leavesNoTrace: isDoneHere } = this.#step;
    const beganMs = performance.now();
    for (;;) {
      const scene = await this.#reader.read([]);
      const commands = this.#commandsIn(scene);
      const isLate = performance.now() >= beganMs + (isAuto ? stepTimeoutMs : patienceMs);
      const isComplete = this.#isComplete(scene);
      if (commands !== null || isLate || isComplete) {
        const { number } = this.#place;
        this.#shownCommands = String(commands ?? []);
        // What was asked for before the step is shown does not concern it.
        this.#ui.takeRequest();
        const shown = { title, words, question, commands: commands ?? [], isDoneHere, isComplete };
        const { choices, look, isDiscussion } = this.#step;
        this.#ui.emit({ type: 'step', number, ...shown, choices, look, isDiscussion });
        return;
      }
      await this.#reader.cluster.untilChange(true);
    }
  }

  #commandsIn(scene: LessonScene): string[] | null {
    const actions = this.#actionsIn(scene);
    return actions === null ? null : actions.map((action) => shellCommandOf(action, scene.view));
  }

  #actionsIn(scene: LessonScene) {
    const isPossible = this.#step.when.every((condition) => condition(scene).holds);
    if (!isPossible) return null;
    const [first, repeated] = [this.#step.actions(scene), this.#step.repeated(scene)];
    if (this.#isPerformed && !this.#isDue) return repeated;
    return first && repeated && [...first, ...repeated];
  }

  #isComplete(scene: LessonScene): boolean {
    return this.#step.until.every((condition) => condition(scene).holds);
  }

  /** Resolves with the scene that completes the step, or with null when the student leaves it. */
  async #untilComplete(): Promise<LessonScene | null> {
    for (;;) {
      const hasActed = this.#takeDeeds();
      const scene = await this.#reader.read(this.#replies);
      if (this.#isComplete(scene) && (this.#isPerformed || !this.#options.isAuto)) return scene;
      this.#showProgress(scene, hasActed);
      this.#takeRequest();
      if (this.#requested === 'back' || this.#requested === 'repeat') return null;
      if (this.#deadlineMs === null) await this.#reader.cluster.untilChange(false);
      else await this.#orExplain(() => this.#performIfDue(scene));
    }
  }

  /** Shows what the student has done, and returns whether that is anything. */
  #takeDeeds(): boolean {
    const deeds = this.#reader.cluster.takeDeeds();
    for (const { command, reply } of deeds) {
      this.#ui.emit({ type: 'did', command, by: 'student' });
      if (reply === null) continue;
      this.#ui.emit({ type: 'reply', command, text: reply });
      this.#replies.push(reply);
    }
    return deeds.length > 0;
  }

  /**
   * Says what is missing once the student has done something, and shows new commands when the old
   * ones no longer fit the scene.
   */
  #showProgress(scene: LessonScene, hasActed: boolean): void {
    const { when, until } = this.#step;
    // Until the program has performed the step, what makes that impossible is worth more.
    const conditions = this.#isPerformed ? until : [...when, ...until];
    const missing = conditions.map((condition) => condition(scene)).find((one) => !one.holds);
    const why = missing?.text ?? null;
    const isNews = hasActed || (this.#obstacle !== null && this.#obstacle !== why);
    this.#obstacle = why;
    if (isNews && why !== null && !this.#options.isAuto) this.#ui.emit({ type: 'notYet', why });
    if (this.#deadlineMs !== null) return;
    const commands = this.#commandsIn(scene) ?? [];
    if (String(commands) === this.#shownCommands) return;
    this.#shownCommands = String(commands);
    this.#ui.emit({ type: 'commands', commands });
  }

  #takeRequest(): void {
    const request = this.#ui.takeRequest();
    this.#requested = request;
    // Who asks again gets another attempt; with `--auto` nobody does.
    if (request === 'go' && !(this.#options.isAuto && this.#deadlineMs !== null)) {
      this.#isDue = true;
      this.#deadlineMs = performance.now() + this.#options.stepTimeoutMs;
    }
    if (request === 'hint') this.#ui.emit({ type: 'hint', text: this.#hintText() });
  }

  #hintText(): string {
    if (this.#step.hint !== '') return this.#step.hint;
    return 'The commands of this step do it. If they no longer can, begin the step once more.';
  }

  /**
   * A student gets another try when the program cannot complete the step, which a student may have
   * made impossible. With `--auto` the lesson fails.
   */
  async #orExplain(perform: () => Promise<void>): Promise<void> {
    try {
      await perform();
    } catch (error) {
      const { code, message } = toErrorData(error);
      const isCurable = code === 'LETO_LESSON_FAILED' || code === 'LETO_TIMED_OUT';
      if (this.#options.isAuto || !isCurable) throw error;
      this.#ui.emit({ type: 'trouble', message });
      this.#deadlineMs = null;
    }
  }

  /** Performs the step if it is due. */
  async #performIfDue(scene: LessonScene): Promise<void> {
    this.#checkDeadline(this.#deadlineMs ?? 0);
    const actions = this.#actionsIn(scene);
    const isIdle = actions === null || (actions.length === 0 && !this.#isDue);
    const work = isIdle ? null : this.#runner.perform(actions);
    const replies = work && (await abortable(work, this.#options.signal));
    if (replies) {
      this.#isPerformed = true;
      this.#isDue = false;
      this.#replies.push(...replies);
    } else await this.#reader.cluster.untilChange(true);
  }

  /** @throws {LetoError} LETO_TIMED_OUT */
  #checkDeadline(deadlineMs: number): void {
    if (performance.now() < deadlineMs) return;
    const { lastFailure } = this.#runner;
    const seconds = this.#options.stepTimeoutMs / 1000;
    const last = lastFailure === null ? '' : `; last failure: ${lastFailure}`;
    const missing = this.#obstacle === null ? '' : `; not yet: ${this.#obstacle}`;
    throw new LetoError('LETO_TIMED_OUT', `timed out after ${seconds} s${last}${missing}`);
  }

  /** Waits for the deferred replies of earlier steps, which this step has caused. */
  async #awaitDeferred(deferred: Promise<void>): Promise<void> {
    const deadlineMs = performance.now() + this.#options.stepTimeoutMs;
    let isSettled = false;
    const settled = deferred.then(() => {
      isSettled = true;
    });
    while (!isSettled) {
      const change = Promise.race([settled, this.#reader.cluster.untilChange(true)]);
      await abortable(change, this.#options.signal);
      this.#checkDeadline(deadlineMs);
    }
  }

  /** Shows the evidence and the answer, and remembers what later steps need. */
  #conclude(scene: LessonScene): void {
    const { until, show, remember, answer, correct } = this.#step;
    const texts = [...until, ...show].map((condition) => condition(scene).text);
    const names = Object.entries(remember).flatMap(([name, noun]) => {
      const [id] = idsCalled(scene, noun);
      return id === undefined ? [] : [[name, id] as const];
    });
    this.#reader.memory = { ...this.#reader.memory, ...Object.fromEntries(names) };
    this.#reader.before = scene.view;
    const by: DoneBy = this.#isPerformed ? 'program' : 'student';
    const text = [...new Set(texts)].join('; ');
    this.#ui.emit({ type: 'evidence', by, text, answer, correct, ...this.#place });
  }
}
