/**
 * Runs one step of a lesson, from showing it until the student leaves it. The student may do the step, or ask the
 * program to perform it (action-runner.ts). detour-watcher.ts notices what the step does not ask for.
 */

import { LetoError, toErrorData } from '../../core/base/index.ts';
import { heldName } from '../../core/control/index.ts';
import { type Direction, type Layer, momentOf, showsLayer, stepStartOf } from '../picture/index.ts';
import type { ActionRunner } from './action-runner.ts';
import { shellCommandOf } from './actions.ts';
import type { Action, Finding, Step } from './lesson.ts';
import type { LessonRequest, LessonUi } from './lesson-environment.ts';
import type { DoneBy } from './lesson-events.ts';
import type { LessonScene } from './lesson-scene.ts';
import { idsCalled } from './nouns.ts';
import { StepPlayback, settle, stopTime } from './playback.ts';
import { abortable, type SceneReader } from './scene-reader.ts';
import { StudentProgress } from './student-progress.ts';
import { typedHere } from './typed-command.ts';

export interface LessonOptions {
  /** True if every step is performed automatically (`--auto`), even one whose goal is already met. */
  readonly isAuto: boolean;
  /** How long one step may take, from when the program starts to perform it (milliseconds). */
  readonly stepTimeoutMs: number;
  readonly signal: AbortSignal;
  /** The number of the step to begin with. The earlier ones are performed without being shown. */
  readonly firstStep?: number;
}

/** How a step is left. `redo` asks for the step to be set up on a new cluster, and then performed. */
export type StepExit = LessonRequest | 'redo';

/** How long a lesson step waits to become possible or complete before it tells the student what is missing. */
const patienceMs = 3000;

export class StepRun {
  readonly #step: Step;
  readonly #place: { readonly number: number; readonly next: string | null };
  readonly #reader: SceneReader;
  readonly #runner: ActionRunner;
  readonly #ui: LessonUi;
  readonly #options: LessonOptions;
  readonly #student: StudentProgress;
  /** The replies to the Redis commands that were sent on the student's behalf in this step. */
  #replies: string[] = [];
  /** Advances the cluster's clock. Null unless the step is playing. */
  #playback: StepPlayback | null = null;
  /** The lesson step's actions, with names such as `leader` resolved to nodes when the step was first shown. */
  #firstActions: readonly Action[] = [];
  /** The latest actions that were tried on the student's behalf. */
  #performed: readonly Action[] = [];
  /** True once the step's actions have been run on the student's behalf. */
  #isPerformed = false;
  /** True while the step's actions are waiting to be run on the student's behalf. */
  #isDue = false;
  /** The wall-clock deadline for completing the step. Null while waiting for the student. */
  #deadlineMs: number | null = null;
  #requested: LessonRequest | null = null;
  #shownCommands = '';
  /** The commands that the student may still run for this step, as they are typed on the screen. */
  #asked: readonly string[] = [];
  #direction: Direction | null = null;
  #nodeCount = 0;
  /** The first of the lesson step's conditions on the cluster that was unmet when last checked, or null. */
  #obstacle: Finding | null = null;
  #reportedObstacle: string | null = null;
  /** Why the step is impossible, or null. */
  #spoiled: string | null = null;
  /** Why the step did not finish although it was performed in full. Null again once the student acts. */
  #failure: string | null = null;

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
    this.#student = new StudentProgress(reader.cluster.view());
  }

  /**
   * Runs the lesson step, and resolves with how the student leaves it. `isRedone` means that the student has already
   * pressed Next for this step, on a cluster that had to be replaced.
   */
  async untilLeft(isRedone = false): Promise<StepExit> {
    const { isDiscussion, isFrame, answer, choices } = this.#step;
    await this.#announce();
    const deferred = this.#runner.deferredReplies();
    if (!isDiscussion && (isFrame || isRedone)) this.#begin(true);
    const scene = await (isDiscussion ? this.#untilDiscussed(isRedone) : this.#untilComplete());
    const isSilent = isFrame || (isDiscussion && answer === '' && choices.length === 0);
    if (typeof scene === 'string') return scene === 'go' && !isSilent ? 'redo' : scene;
    return this.#conclude(scene, deferred, isSilent);
  }

  /** Shows the result of a step that is complete, and waits for the student to leave it. */
  async #conclude(scene: LessonScene, deferred: Promise<void>, isSilent: boolean) {
    const { isFrame, play } = this.#step;
    if (play !== null) await stopTime(this.#reader.cluster);
    // Wait for the replies to earlier steps' writes, but only while the cluster's clock runs. With the clock stopped,
    // those writes cannot time out, so they are left to finish later.
    else if (scene.view.speed > 0) await this.#awaitDeferred(deferred);
    this.#remember(scene);
    this.#direct('after', { ...scene, memory: this.#reader.memory });
    if (!isSilent) this.#showEvidence(scene);
    this.#ui.setActivity?.('waiting');
    const isOver = isFrame ? this.#requested === 'go' : isSilent || !this.#ui.pausesAfterSteps;
    return isOver ? 'go' : this.#untilRequest();
  }

  /** Resolves with the cluster state when the student asks for the answer, or with a request that needs a new cluster. */
  async #untilDiscussed(isRedone: boolean): Promise<LessonScene | LessonRequest> {
    const request = isRedone ? 'go' : await this.#untilRequest();
    return request === 'go' && !this.#reader.detour.needsUndoing ? this.#read() : request;
  }

  async #untilRequest(): Promise<LessonRequest> {
    for (;;) {
      this.#watchForDetours();
      const request = this.#ui.takeRequest();
      if (request !== null && request !== 'hint') return request;
      await abortable(this.#reader.cluster.untilChange(false), this.#options.signal);
    }
  }

  #watchForDetours(): void {
    const { detour } = this.#reader;
    if (detour.watch(this.#asked, this.#step.play !== null)) this.#keepLabels();
    // An attempt that is playing may yet reach the step's goal.
    const isAttemptPlaying = this.#playback !== null && !detour.isStray;
    this.#ui.showDetour?.(isAttemptPlaying ? null : detour.notice);
  }

  /** The step's labels vanish after any action, although they are still true after one such as `record`. */
  #keepLabels(): void {
    if (!this.#direction?.moment || this.#playback || this.#student.hasActed) return;
    this.#direction = { ...this.#direction, moment: momentOf(this.#reader.cluster.view()) };
    if (this.#reader.detour.notice === null) this.#ui.direct?.(this.#direction);
  }

  #read(): Promise<LessonScene> {
    const { lateReply } = this.#runner;
    const late = lateReply === null ? [] : [lateReply];
    return this.#reader.read([...late, ...this.#student.replies, ...this.#replies]);
  }

  /** Shows the step once its preconditions hold, because its commands depend on the cluster's state. */
  async #announce(): Promise<void> {
    const { title, instructions: words, question, choices, look, isFrame } = this.#step;
    if (!this.#reader.detour.undoesDetours) this.#reader.detour.forget();
    const scene = await this.#untilPossible();
    this.#firstActions = this.#actionsIn(scene) ?? [];
    if (this.#firstActions.some(({ type }) => type === 'command')) this.#runner.lateReply = null;
    this.#student.follow([], scene.view, false);
    const commands = this.#commandsIn(scene);
    this.#setCommands(commands, scene);
    const isComplete = !this.#step.isDiscussion && this.#isComplete(await this.#read());
    // Discard any input from the student, such as "Continue", made before this step was shown.
    this.#ui.takeRequest();
    this.#direct('before', scene);
    this.#ui.showDetour?.(this.#reader.detour.notice);
    this.#ui.emit({
      ...{ type: 'step', number: this.#place.number, title, words, question, choices, look },
      commands,
      isDiscussion: this.#step.isDiscussion || isFrame,
      ...(this.#step.preparation.length > 0 ? { isPrepared: true } : {}),
      isDoneHere: this.#step.leavesNoTrace,
      ...(this.#step.hint === '' ? {} : { hasHint: true }),
      isComplete,
    });
    this.#ui.setActivity?.(isFrame ? 'playing' : 'waiting');
  }

  #direct(when: 'before' | 'after', scene: LessonScene): void {
    const cue = this.#step.cues?.[when];
    if (!cue) return;
    const view = this.#reader.cluster.view();
    const pointers = cue.pointers.map(({ target, names, label }) => {
      return { ...target, nodes: names.flatMap((name) => idsCalled(scene, name)), label };
    });
    const moment = when === 'before' && this.#step.isFrame ? null : momentOf(view);
    const start = this.#direction?.start ?? stepStartOf(view);
    const own = { pointers, moment, start, past: this.#reader.past };
    this.#direction = { ...cue, ...own, isNewCluster: this.#step.newCluster !== undefined };
    this.#ui.direct?.(this.#direction);
  }

  /** The picture keeps the row of a removed node, and only the lesson still knows that node's last log. */
  #followRemovals(): void {
    const view = this.#reader.cluster.view();
    if (this.#direction && view.nodes.length < this.#nodeCount)
      this.#ui.direct?.({ ...this.#direction, moment: null, past: this.#reader.past });
    this.#nodeCount = view.nodes.length;
  }

  async #untilPossible(): Promise<LessonScene> {
    const { isAuto, stepTimeoutMs, signal } = this.#options;
    const { cluster } = this.#reader;
    const endMs = performance.now() + (isAuto ? stepTimeoutMs : patienceMs);
    const playback = this.#step.play && new StepPlayback(cluster, 'fast', signal);
    if (playback) await stopTime(cluster);
    for (;;) {
      const scene = await this.#read();
      const isLate = performance.now() >= endMs || playback?.isExhausted;
      if (this.#actionsIn(scene) !== null || isLate || this.#isComplete(scene)) return scene;
      await (playback ? playback.advance() : cluster.untilChange(true));
    }
  }

  #commandsIn(scene: LessonScene): string[] {
    const actions = this.#step.isFrame ? null : this.#actionsIn(scene);
    const isLeft = (action: Action) =>
      this.#step.play === null || !this.#student.hasDone(action, scene.view);
    return (actions ?? []).filter(isLeft).map((action) => shellCommandOf(action, scene.view));
  }

  #actionsIn(scene: LessonScene) {
    const isPossible = this.#step.when.every((condition) => condition(scene).holds);
    if (!isPossible) return null;
    const [first, repeated] = [this.#step.actions(scene), this.#step.repeated(scene)];
    if ((this.#isPerformed || this.#playback) && !this.#isDue) return repeated;
    return first && repeated && [...first, ...repeated];
  }

  #isComplete(scene: LessonScene): boolean {
    return this.#step.until.every((condition) => condition(scene).holds);
  }

  /** Resolves with the cluster state that completes the step, or with a request that needs a new cluster. */
  async #untilComplete(): Promise<LessonScene | LessonRequest> {
    // What the student did before this step was shown must not start it, which would close its vote.
    await this.#followStudent();
    this.#student.discount();
    for (;;) {
      const hasActed = await this.#followStudent();
      if (this.#reader.detour.stopsStep) return this.#abandon();
      const scene = await this.#read();
      this.#followRemovals();
      const spoiled = this.#whySpoiled(scene);
      if (this.#isComplete(scene) && this.#mayEnd()) return this.#complete(scene);
      if (spoiled || this.#spoiled) this.#suspend(spoiled);
      else this.#proceed(scene, hasActed);
      const exit = this.#takeRequest();
      if (exit !== null) return exit;
      if (this.#deadlineMs === null || spoiled) await this.#reader.cluster.untilChange(false);
      else await this.#orExplain(() => this.#performIfDue(scene));
    }
  }

  /** Stops playing, and waits for the student to ask for a new cluster. A hidden step has nobody to wait for. */
  async #abandon(): Promise<LessonRequest> {
    if (this.#options.isAuto) return 'repeat';
    this.#asked = [];
    this.#ui.setActivity?.('waiting');
    return this.#untilRequest();
  }

  /** A student who has reached the step's goal in another way, and broken nothing else, is back on the lesson's path. */
  #complete(scene: LessonScene): LessonScene {
    const { detour, strays } = this.#reader;
    const isOwnWay = !this.#isPerformed || !detour.isStray;
    if (isOwnWay && (strays.suspect === null || this.#firstActions.length === 0)) detour.accept();
    this.#playback = null;
    this.#asked = [];
    this.#ui.showDetour?.(detour.notice);
    return scene;
  }

  #whySpoiled(scene: LessonScene): string | null {
    const actions = [...this.#firstActions, ...this.#performed];
    const isLeft = (action: Action) => !this.#student.hasDone(action, scene.view);
    const left = this.#isPerformed ? [] : actions.filter(isLeft);
    const why = this.#reader.strays.check(scene, this.#step, actions, left);
    if (this.#options.isAuto) return null;
    if (this.#reader.strays.suspect) this.#playback?.shorten();
    return why ?? this.#failure;
  }

  /** Holds the step where it is for as long as it is impossible, so that it can go on after a repair. */
  #suspend(why: string | null): void {
    if (why !== this.#spoiled) this.#ui.emit({ type: 'spoiled', why: why ?? '' });
    this.#spoiled = why;
    this.#student.discount();
    this.#deadlineMs &&= performance.now() + this.#options.stepTimeoutMs;
  }

  /**
   * Whether a lesson step whose goal is met may end. In a lesson that controls time, and after a step's opening
   * faults, the student or the program must act first. Otherwise a step whose goal holds from the start would end
   * before its question is answered.
   */
  #mayEnd(): boolean {
    if (this.#isPerformed || this.#options.isAuto) return this.#isPerformed;
    return (this.#step.play === null && !this.#step.opening) || this.#student.hasActed;
  }

  #isStudentDone(): boolean {
    const isWaiting = this.#step.play !== null && this.#playback === null;
    return isWaiting && this.#student.isEnoughFor(this.#firstActions);
  }

  /** Emits events for the student's new commands and replies. Returns true if there was any activity. */
  async #followStudent(): Promise<boolean> {
    const { cluster } = this.#reader;
    this.#watchForDetours();
    const actions = this.#reader.detour.takeActions();
    const isControlled = this.#step.play !== null;
    for (const { command, reply } of actions) {
      if (reply === null) {
        this.#failure = null;
        this.#reader.strays.isTouched = true;
        this.#ui.emit({ type: 'did', command, by: 'student' });
        continue;
      }
      this.#ui.emit({ type: 'reply', command, text: reply });
      if (isControlled) this.#runner.lateReply = reply;
    }
    if (isControlled && actions.length > 0) await settle(cluster);
    return this.#student.follow(actions, cluster.view(), isControlled && this.#playback === null);
  }

  /**
   * Plays the step once the student has done enough. Otherwise says what it still needs, after the student acts or
   * after a long wait, and updates the suggested commands when the cluster's state has changed them.
   */
  #proceed(scene: LessonScene, hasActed: boolean): void {
    if (hasActed && this.#isStudentDone()) {
      this.#begin(false);
      this.#watchForDetours();
    }
    const { when, until } = this.#step;
    // Find the first unmet condition. The lesson step's preconditions (`when`) count only until the program has
    // performed the step for the student. Its goals (`until`) always count.
    const conditions = this.#isPerformed ? until : [...when, ...until];
    const missing = conditions.map((condition) => condition(scene)).find((one) => !one.holds);
    const before = this.#obstacle;
    this.#obstacle = missing ?? null;
    // What follows from the step's opening faults would give its answer away.
    const isChanged = before !== null && before.text !== missing?.text && !this.#step.opening;
    const isNews = hasActed || isChanged;
    // Do not tell the student what is still missing while they are partway through the suggested commands.
    const isHalfway =
      this.#step.play !== null && this.#student.isOnPath(this.#firstActions, scene.view);
    if (missing && this.#playback === null && !isHalfway) {
      if (this.#isWaitLong()) this.#reportObstacle(this.#obstacleText());
      else if (isNews && !this.#options.isAuto)
        this.#ui.emit({ type: 'notYet', why: missing.text });
    }
    if (this.#deadlineMs === null) this.#updateCommands(scene);
  }

  #updateCommands(scene: LessonScene): void {
    const commands = this.#commandsIn(scene);
    if (String(commands) !== this.#shownCommands) this.#ui.emit({ type: 'commands', commands });
    this.#setCommands(commands, scene);
  }

  #setCommands(commands: readonly string[], { view }: LessonScene): void {
    this.#shownCommands = String(commands);
    this.#asked = commands.map((command) => typedHere(command, view));
  }

  #isWaitLong(): boolean {
    if (this.#deadlineMs === null) return false;
    return performance.now() >= this.#deadlineMs - this.#options.stepTimeoutMs + patienceMs;
  }

  #reportObstacle(why: string): void {
    if (why !== this.#reportedObstacle) this.#ui.emit({ type: 'notYet', why });
    this.#reportedObstacle = why;
    this.#ui.setActivity?.('waiting');
  }

  #obstacleText(): string {
    const { text, wanted } = this.#obstacle ?? { text: 'the step cannot be done' };
    return wanted === undefined ? text : `${text}; the step waits for "${wanted}"`;
  }

  /** Handles the student's request, and returns it if it ends the step on this cluster. */
  #takeRequest(): LessonRequest | null {
    const request = this.#ui.takeRequest();
    if (request === null) return null;
    if (request === 'go' && this.#reader.detour.needsUndoing) return request;
    this.#requested = request === 'go' && this.#spoiled ? 'repeat' : request;
    if (request === 'hint')
      this.#ui.emit({ type: 'hint', text: this.#step.hint || 'This step has none.' });
    // With `--auto`, the actions are tried only once.
    const hasBegun = this.#playback || (this.#options.isAuto && this.#deadlineMs !== null);
    if (this.#requested === 'go' && !hasBegun) this.#begin(true);
    return this.#requested === 'back' || this.#requested === 'repeat' ? this.#requested : null;
  }

  /**
   * Starts the lesson step's timeout and, if the lesson controls time, starts advancing the cluster's clock. With
   * `isDue`, the step's actions are first run on the student's behalf.
   */
  #begin(isDue: boolean): void {
    const { play, isFrame } = this.#step;
    const { stepTimeoutMs, signal } = this.#options;
    const { cluster } = this.#reader;
    this.#isDue = isDue;
    // A student who is doing the step in another way may need more commands, such as one `restart` for each node.
    const isOwnWay = !isDue && !this.#student.isOnPath(this.#firstActions, cluster.view());
    if (!isOwnWay) this.#asked = [];
    this.#deadlineMs = performance.now() + stepTimeoutMs;
    this.#ui.setActivity?.('playing');
    if (play === null) return;
    const onBegin = () => isFrame || this.#ui.emit({ type: 'playing' });
    // A UI that does not pause between steps has nobody watching, so skip the slow motion.
    const isHurried = () =>
      this.#ui.isHurried ||
      !!this.#spoiled ||
      !this.#ui.pausesAfterSteps ||
      (isFrame && this.#requested === 'go');
    const onWait = async () => {
      // A real node leaves while `remove` waits, and takes its last entries with it.
      this.#reader.glance();
      this.#followRemovals();
      if (await this.#followStudent()) this.#suspend(this.#whySpoiled(await this.#read()));
      if (this.#reader.detour.stopsStep)
        throw new LetoError('LETO_TIMED_OUT', 'the step was interrupted');
    };
    const cue = this.#step.cues?.before;
    const shows = (layer: Layer) => !cue || showsLayer(cue, 'dashboard') || showsLayer(cue, layer);
    this.#playback = new StepPlayback(cluster, play, signal, { onBegin, isHurried, onWait, shows });
    if (isOwnWay) this.#playback.shorten();
  }

  /**
   * Runs `perform`. A failure or timeout is shown so that the student, who may have made the step impossible, can try
   * again. With `--auto` it fails the lesson instead.
   */
  async #orExplain(perform: () => Promise<void>): Promise<void> {
    try {
      await perform();
    } catch (error) {
      const { code, message } = toErrorData(error);
      const isRecoverable = code === 'LETO_LESSON_FAILED' || code === 'LETO_TIMED_OUT';
      if (this.#options.isAuto || !isRecoverable) throw error;
      if (this.#playback) await stopTime(this.#reader.cluster);
      this.#ui.emit({ type: 'trouble', message });
      const { suspect } = this.#reader.strays;
      if (this.#playback && (this.#isPerformed || this.#isDue || this.#firstActions.length === 0))
        this.#failure = suspect
          ? `You ${suspect}, and this step did not finish.`
          : `This step can no longer finish: ${this.#obstacle?.text ?? message}.`;
      this.#ui.setActivity?.('waiting');
      this.#deadlineMs = null;
      this.#playback = null;
    }
  }

  /** Runs the lesson step's actions that are left to do or to repeat. If there are none, waits for the cluster. */
  async #performIfDue(scene: LessonScene): Promise<void> {
    this.#checkDeadline(this.#deadlineMs ?? 0);
    // The user may have restarted the clock. Stop it, or the cluster could pass the step's goal state unnoticed.
    if (this.#playback && this.#isDue && this.#step.play !== 'real time')
      await stopTime(this.#reader.cluster);
    const all = this.#actionsIn(scene);
    const actions = all && this.#playback ? this.#student.takeRest(all, scene.view) : all;
    const isIdle = actions === null || (actions.length === 0 && !this.#isDue);
    if (actions?.length) this.#performed = actions;
    const work = isIdle ? null : this.#runner.perform(actions, this.#playback);
    const replies = work && (await abortable(work, this.#options.signal));
    if (replies) {
      const isRepetition = !this.#isDue;
      this.#isPerformed ||= this.#isDue;
      this.#isDue = false;
      this.#replies.push(...replies);
      if (isRepetition && this.#playback) await this.#wait();
    } else if (!this.#hasNewMessages(scene)) await this.#wait();
  }

  /**
   * True if a node has sent a message since `view` was taken. The lesson step's goal may be to see that message in
   * flight, so the caller must check the goal again before delivering it.
   */
  #hasNewMessages({ view }: LessonScene): boolean {
    const seen = view.held.map(heldName);
    const { held } = this.#reader.cluster.view();
    return held.some((event) => event.type === 'message' && !seen.includes(heldName(event)));
  }

  async #wait(): Promise<void> {
    if (!this.#playback) return this.#reader.cluster.untilChange(true);
    // Renew the real-time deadline whenever the cluster advances, so that a slow or sleeping machine does not time out.
    // The step is still limited in time on the cluster's clock.
    if (await this.#playback.advance()) {
      this.#deadlineMs = performance.now() + this.#options.stepTimeoutMs;
    }
  }

  /** @throws {LetoError} LETO_TIMED_OUT when the lesson step has run out of real time or cluster time */
  #checkDeadline(deadlineMs: number): void {
    const isExhausted = this.#playback?.isExhausted === true;
    if (performance.now() < deadlineMs && !isExhausted) return;
    const { lateReply } = this.#runner;
    const lastFailure =
      this.#runner.lastFailure ?? (lateReply?.startsWith('(error)') ? lateReply : null);
    const last = lastFailure === null ? '' : `; last failure: ${lastFailure}`;
    if (isExhausted) throw new LetoError('LETO_TIMED_OUT', `${this.#obstacleText()}${last}`);
    const seconds = this.#options.stepTimeoutMs / 1000;
    const missing = this.#obstacle === null ? '' : `; not yet: ${this.#obstacleText()}`;
    throw new LetoError('LETO_TIMED_OUT', `timed out after ${seconds} s${last}${missing}`);
  }

  /** Waits for the replies to commands that earlier steps left pending and this step has unblocked. */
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

  #showEvidence(scene: LessonScene): void {
    const { until, show, answer, correct, rebuttals } = this.#step;
    const texts = [...until, ...show].map((condition) => condition(scene).text);
    const by: DoneBy = this.#isPerformed ? 'program' : 'student';
    const text = [...new Set(texts)].join('; ');
    this.#ui.emit({ type: 'evidence', by, text, answer, correct, rebuttals, ...this.#place });
  }

  /** Saves, for later lesson steps, the cluster's state and the names that this step gives to nodes. */
  #remember(scene: LessonScene): void {
    const names = Object.entries(this.#step.remember).flatMap(([name, noun]) => {
      const [id] = idsCalled(scene, noun);
      return id === undefined ? [] : [[name, id] as const];
    });
    this.#reader.memory = { ...this.#reader.memory, ...Object.fromEntries(names) };
    this.#reader.before = scene.view;
  }
}
