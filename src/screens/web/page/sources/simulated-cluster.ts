/**
 * A simulated cluster that runs in the browser. The user can rewind it. Changing its past forks a timeline, and
 * looking at the past does not.
 *
 * The world runs on the page's main thread, because the page could not query it synchronously in a Web Worker.
 */

import { Listeners } from '../../../../core/base/index.ts';
import {
  type AnswerTo,
  type ClusterView,
  commandLineOf,
  type HeldIntent,
  type Intent,
  type Question,
  readClientLine,
} from '../../../../core/control/index.ts';
import { createWorld, forkInSteps, type World } from '../../../../engines/world/index.ts';
import {
  type ControllerRequest,
  type Lesson,
  LessonController,
  type LessonProgress,
  type StudentAction,
} from '../../../lesson/index.ts';
import { type LineReply, lastReplyText, lineReplyOf } from '../../../picture/index.ts';
import { SimulatedLessonCluster } from '../lesson/lesson-cluster.ts';
import type { LessonBookmark } from './lesson-link.ts';
import { Predictor } from './predictor.ts';
import {
  blankState,
  type ShownCluster,
  type ShownState,
  type TeachingCluster,
} from './shown-cluster.ts';
import { SlicedReplay } from './sliced-replay.ts';
import { requestAll, worldConnector } from './world-client.ts';
import { WorldPast } from './world-past.ts';
import { latestSpeed, setSpeed } from './world-speed.ts';

/** The simulation advances every `frameMs`, by at most `stepMsMax`, so it does not jump after a tab was hidden. */
const frameMs = 40;
const stepMsMax = 200;

/** A new simulation first runs this long to elect a leader, then slows to `firstSpeed` so the user can follow it. */
const introductionMs = 2000;
const firstSpeed = 0.1;

/** How often a lesson polls the simulation. It uses `busy` when it expects a change, and `quiet` otherwise. */
const lookIntervalMs = { busy: 50, quiet: 200 };
/** The maximum number of student actions queued for the lesson to check. */
const studentActionsMax = 1000;

/** One timeline of the simulation. The first starts at time 0, and each later one forks from another at `fromMs`. */
export interface Branch {
  readonly world: World;
  readonly fromMs: number;
}

export class SimulatedCluster implements ShownCluster, TeachingCluster {
  readonly commands = new Map<string, string>();
  readonly #listeners = new Listeners();
  #branches: readonly Branch[];
  #branch: Branch;
  /** The simulation at the earlier time to which the user has rewound. Null while the present is shown. */
  #past: WorldPast | null = null;
  /** The replay that is rebuilding an earlier state for `seek`, if one is in progress. */
  #sought: SlicedReplay | null = null;
  #timer: ReturnType<typeof setInterval> | null = null;
  /** Counts rewinds and timeline switches. The count is used in a React key to discard stale component state. */
  #jumps = 0;
  readonly #predictor = new Predictor();
  readonly #controller: LessonController | null;
  #studentActions: StudentAction[] = [];
  /** The last setup action, kept to detect whether the user has acted since. Null if restored from a shared link. */
  readonly #firstAct: ClusterView['lastAct'];
  #state: ShownState;

  /**
   * `shared` is a simulation restored from a link, or null to start a new one. It starts stopped, so that the recipient
   * sees exactly the moment that was shared. After a reload, it is one of `branches`.
   */
  constructor(shared: World | null, lessons: readonly Lesson[], branches?: readonly Branch[]) {
    this.#controller = lessons.length === 0 ? null : this.#newController(lessons);
    if (shared) setSpeed(shared, 0);
    const restored = branches?.find(({ world }) => world === shared);
    this.#branch = restored ?? { world: shared ?? newWorld(), fromMs: 0 };
    this.#branches = branches ?? [this.#branch];
    this.#firstAct = shared ? null : this.#branch.world.view.lastAct;
    this.#state = this.#current();
  }

  readonly state = () => this.#state;
  readonly nowMs = () => this.#shown.nowMs;
  readonly timeText = (at: string) => `${(Date.parse(at) / 1000).toFixed(3)} s`;
  readonly dateMs = () => this.#shown.nowMs;

  readonly subscribe = (listener: () => void) => {
    const unsubscribe = this.#listeners.subscribe(listener);
    let lastMs = performance.now();
    this.#timer ??= setInterval(() => {
      const nowMs = performance.now();
      const isMoving = this.#sought !== null || this.#view.speed > 0;
      if (this.#sought) this.#keepSeeking();
      else this.#advance(Math.min(stepMsMax, nowMs - lastMs));
      lastMs = nowMs;
      // A lesson changes the world while time is stopped.
      if (isMoving || this.#view !== this.#state.view) this.#changed();
    }, frameMs);
    return () => {
      unsubscribe();
      if (this.#listeners.size > 0 || !this.#timer) return;
      clearInterval(this.#timer);
      this.#timer = null;
    };
  };

  get branches(): readonly Branch[] {
    return this.#branches;
  }

  get branch(): Branch {
    return this.#branch;
  }

  /** True for a new simulation until the user acts on it or starts a lesson. */
  get isUntouched(): boolean {
    const isAsNew = this.#firstAct !== null && this.#branch.world.view.lastAct === this.#firstAct;
    return isAsNew && this.#branches.length === 1 && this.#controller?.state().current == null;
  }

  get isPast(): boolean {
    return this.#past !== null;
  }

  /** The progress of a rewind, which replays the simulation up to the chosen time. Null if none is under way. */
  get sought(): Pick<SlicedReplay, 'reachedMs' | 'untilMs'> | null {
    return this.#sought;
  }

  /** The student's position in the current lesson, or null if no lesson is open. */
  get bookmark(): LessonBookmark | null {
    const lessons = this.#controller?.state();
    if (lessons?.current == null) return null;
    const { current: name, step, predictions, isWorkshop } = lessons;
    return { name, step, predictions, ...(isWorkshop && { isWorkshop }) };
  }

  /** True while a lesson is in progress, even if the user has rewound the simulation to an earlier time. */
  get isTaught(): boolean {
    const lessons = this.#controller?.state();
    return lessons?.current != null && !lessons.isOver;
  }

  readonly predict = () => {
    this.#sought = null;
    if (this.#past?.predict()) setSpeed(this.#branch.world, 0);
    else {
      if (this.#past) this.show(this.#branch);
      this.#predictor.start(this.#branch.world);
    }
    this.#changed();
  };

  teach(request: ControllerRequest): void {
    this.#controller?.take(request);
  }

  get lessonProgress(): LessonProgress | null {
    return this.#controller?.progress ?? null;
  }

  reopenLesson(bookmark: LessonBookmark, progress: LessonProgress): void {
    this.#controller?.reopen(bookmark, progress);
  }

  /** Rewinds the view to `ms` of simulated time on the current branch. */
  readonly seek = (ms: number) => {
    const { world } = this.#branch;
    this.#sought = ms < world.nowMs ? new SlicedReplay(forkInSteps(world, ms), ms) : null;
    if (this.#sought) this.#keepSeeking();
    else this.#past = null;
    this.#changed();
  };

  #keepSeeking(): void {
    const past = this.#sought?.proceed();
    if (!past) return;
    this.#past = new WorldPast(past, this.#branch.world);
    this.#jumps += 1;
    this.#sought = null;
  }

  /** Lets time run on a new timeline, which forks from the moment in the past that is shown. */
  continueFromHere(): void {
    this.goOn(latestSpeed(this.#branch.world));
  }

  /** Makes the moment that is shown the present. If the user has rewound, this forks a timeline that has `speed`. */
  goOn(speed = this.#branch.world.view.speed): void {
    this.#sought = null;
    if (!this.#past) return;
    const world = this.#past.release();
    setSpeed(world, speed);
    this.#branch = { world, fromMs: world.nowMs };
    this.#branches = [...this.#branches, this.#branch];
    this.#past = null;
    // Commands are cached by index and term, which may identify a different log entry on the new timeline.
    this.commands.clear();
    this.#changed();
  }

  /** Switches to one of the simulation's alternative timelines, at its latest time. */
  show(branch: Branch): void {
    if (branch !== this.#branch) this.commands.clear();
    this.#jumps += 1;
    this.#branch = branch;
    this.#past = null;
    this.#sought = null;
    this.#changed();
  }

  async dispatch(intent: Intent): Promise<readonly string[]> {
    const nodes = this.#act(intent);
    this.#addStudentAction(commandLineOf(intent, this.#shown.view.cluster), null);
    this.#changed();
    return nodes;
  }

  #act(intent: Intent): readonly string[] {
    const [past, { world }] = [this.#past, this.#branch];
    if (intent.type === 'speed') {
      const nodes = world.act(intent);
      past?.play(intent.factor > 0);
      return nodes;
    }
    if (past && intent.type === 'step') {
      setSpeed(world, 0);
      past.step(intent.count);
      if (past.isOver) this.show(this.#branch);
      return [];
    }
    if (past && 'event' in intent) return this.#actOnHeld(past, intent);
    // Act first, so that an action that throws does not start a new branch.
    const nodes = this.#shown.act(intent);
    this.goOn();
    return nodes;
  }

  /** Only a stopped world takes such an act. Stopping is an act too, so a refusal spoils the copy. */
  #actOnHeld({ world }: WorldPast, intent: HeldIntent): readonly string[] {
    try {
      setSpeed(world, 0);
      const nodes = world.act(intent);
      this.goOn(0);
      return nodes;
    } catch (error) {
      this.seek(world.nowMs);
      throw error;
    }
  }

  async ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>> {
    return this.#shown.ask(question);
  }

  readonly connect = worldConnector((...line) => this.send(...line));

  /** Resolves once the simulation has advanced far enough to produce the reply. */
  async send(node: string, line: string, request = requestAll): Promise<LineReply> {
    const world = this.#shown;
    const { node: to, text, commands } = readClientLine(line, node, world.view);
    const arrived = request(world, to, commands);
    this.goOn();
    this.#addStudentAction(text, null);
    for (;;) {
      const replies = arrived();
      if (replies) {
        this.#addStudentAction(text, lastReplyText(replies));
        return lineReplyOf(replies);
      }
      if (!this.#branches.some((branch) => branch.world === world)) {
        return { lines: ['a new cluster has taken the place of this one'], isFailure: true };
      }
      await this.#nextChange();
    }
  }

  #newController(lessons: readonly Lesson[]): LessonController {
    const cluster = new SimulatedLessonCluster({
      world: () => this.#branch.world,
      replaceWorld: (world) => this.#replace(world),
      untilChange: (isExpected) => {
        const { busy, quiet } = lookIntervalMs;
        return new Promise((resolve) => setTimeout(resolve, isExpected ? busy : quiet));
      },
      takeStudentActions: () => this.#studentActions.splice(0),
    });
    const controller = new LessonController({ lessons, cluster, pace: null });
    controller.subscribe(() => this.#changed());
    return controller;
  }

  #replace(world: World): void {
    const branch = { world, fromMs: 0 };
    this.#branches = [branch];
    this.#studentActions = [];
    this.show(branch);
  }

  #addStudentAction(command: string, reply: string | null): void {
    if (this.isTaught && this.#studentActions.length < studentActionsMax)
      this.#studentActions.push({ command, reply });
  }

  #advance(ms: number): void {
    const { world } = this.#branch;
    if (this.#past) {
      this.#past.advance(ms);
      if (this.#past.isPlaying && this.#past.isOver) this.show(this.#branch);
    } else if (this.#predictor.isRunningIn(world)) this.#predictor.advance(ms);
    else if (world.view.speed > 0) world.advance(ms);
  }

  get #shown(): World {
    return (this.#past ?? this.#branch).world;
  }

  get #view(): ClusterView {
    return (this.#past ?? this.#branch.world).view;
  }

  #nextChange(): Promise<void> {
    return new Promise((resolve) => {
      const stop = this.subscribe(() => {
        stop();
        resolve();
      });
    });
  }

  #changed(): void {
    this.#state = this.#current();
    this.#listeners.emit();
  }

  #current(): ShownState {
    return {
      ...blankState,
      view: this.#view,
      // After a rewind in a lesson, actions are disabled: they would fork a timeline that the lesson is not running on.
      mayAct: !this.#past || !this.isTaught,
      timersRun: !this.#past && !this.#sought,
      run: this.#branch,
      course: `simulated ${this.#jumps}`,
      lessons: this.#controller?.state() ?? null,
      prediction: this.#past ? this.#past.prediction : this.#predictor.forecastFor(this.#shown),
    };
  }
}

function newWorld(): World {
  const seed = crypto.getRandomValues(new Uint32Array(1))[0] ?? 1;
  const world = createWorld({ seed });
  world.advance(introductionMs);
  world.act({ type: 'speed', factor: firstSpeed });
  return world;
}
