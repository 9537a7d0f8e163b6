/**
 * Gives lessons one after the other, as a student of a page chooses them. run-lesson.ts runs each of them.
 * The page of a real cluster and that of a simulated one both have a desk.
 */

import { LetoError, toErrorData, unreachable } from '../../core/base/index.js';
import type { Audience, ViewerRequest } from './audience.js';
import type { Lesson } from './lesson.js';
import { type LessonCard, wayOut } from './lesson-card.js';
import { LessonDisplay } from './lesson-display.js';
import type { LessonCluster, LessonRequest } from './lesson-environment.js';
import type { LessonOutcome, TimedLessonEvent } from './lesson-events.js';
import type { LessonPace } from './lesson-pace.js';
import type { Course } from './lesson-transcript.js';
import type { PredictionsByStep } from './predictions.js';
import { type PresenterNote, presenterNotes } from './presenter-notes.js';
import { renderLessonReport } from './report.js';
import { runLesson } from './run-lesson.js';

/** What a page shows of its lessons. */
export interface DeskState {
  /** The lessons that can be chosen. */
  readonly lessons: Course;
  /** The name of the lesson that is given. Null when there is none. */
  readonly current: string | null;
  /** The number of the step that is shown, or that the lesson will begin with. 0 when there is no lesson. */
  readonly step: number;
  /** The student's predictions that count. */
  readonly predictions: PredictionsByStep;
  /** True once that lesson has ended: it looks at its cluster no more. */
  readonly isOver: boolean;
  /** Null while no lesson is given, and while its cluster starts. */
  readonly card: LessonCard | null;
  /** For the presenter alone: they tell the answer. */
  readonly notes: readonly PresenterNote[];
  /** The report of the lesson as Markdown, once it has ended. */
  readonly report: string | null;
  /** Absent where nobody else can watch. */
  readonly audience?: Audience;
}

/** What a student wants of the desk. */
export type DeskRequest =
  /** `step` and `predictions` resume an earlier visit. */
  | {
      readonly type: 'begin';
      readonly name: string;
      readonly step?: number | undefined;
      readonly predictions?: PredictionsByStep | undefined;
    }
  | { readonly type: 'ask'; readonly request: LessonRequest }
  | { readonly type: 'predict'; readonly choice: number }
  | { readonly type: 'leave' }
  | ViewerRequest;

interface DeskOptions {
  readonly lessons: readonly Lesson[];
  readonly cluster: LessonCluster;
  /** Null when a student sets the pace. */
  readonly pace: LessonPace | null;
  readonly onEvent?: (event: TimedLessonEvent) => void;
}

/** A lesson from when it is chosen until it is left. */
interface Visit {
  readonly lesson: Lesson;
  readonly board: LessonDisplay;
  readonly ending: AbortController;
  readonly firstStep: number;
}

/** How long a step may take to complete after the program has run its command. */
const stepTimeoutMs = 120_000;

export class LessonDesk {
  readonly #options: DeskOptions;
  readonly #listeners = new Set<() => void>();
  #visit: Visit | null = null;
  /** Settles when nothing runs any more on the cluster. */
  #work: Promise<LessonOutcome | null> = Promise.resolve(null);
  #state: DeskState;

  constructor(options: DeskOptions) {
    this.#options = options;
    this.#state = this.#current();
  }

  /** Returns the same object until something has changed. */
  readonly state = () => this.#state;

  /** Returns the way out. */
  readonly subscribe = (listener: () => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** @throws {LetoError} LETO_BAD_OPTION for an unknown lesson */
  take(wish: DeskRequest): void {
    switch (wish.type) {
      case 'begin':
        this.#begin(this.#find(wish.name), wish.step, wish.predictions);
        break;
      case 'ask':
        if (this.#visit && isOver(this.#visit)) this.#goOn();
        else this.#visit?.board.ask(wish.request);
        break;
      case 'predict':
        this.#visit?.board.predict(wish.choice);
        break;
      case 'join':
      case 'vote':
        throw new LetoError('LETO_NODE_STATE', 'only viewers vote');
      case 'leave':
        this.#leave();
        break;
      default:
        unreachable(wish);
    }
  }

  /** Returns what somebody who only looks and votes may know: nothing in it tells an answer early. */
  viewerState(voter: string | null): DeskState {
    const card = this.#visit?.board.viewerCard(voter) ?? null;
    return { ...this.#state, card, predictions: {}, notes: [], report: null };
  }

  /** @throws {LetoError} LETO_NODE_STATE when that step takes no votes now, LETO_BAD_OPTION */
  vote(voter: string, step: number, choice: number): void {
    if (!this.#visit) throw new LetoError('LETO_NODE_STATE', 'no lesson is given');
    this.#visit.board.vote(voter, step, choice);
  }

  /** Gives a lesson on the cluster as it is, which must be new and ready, and resolves with its outcome. */
  teach(lesson: Lesson): Promise<LessonOutcome> {
    const outcome = this.#run(this.#enter(lesson));
    this.#work = outcome.catch(() => null);
    return outcome;
  }

  /** Ends the lesson, and resolves with its outcome. Null when it was left long before, or never begun. */
  close(): Promise<LessonOutcome | null> {
    this.#visit?.ending.abort();
    return this.#work;
  }

  #begin(lesson: Lesson, step = 1, predictions: PredictionsByStep = {}): void {
    // A link may be older than its lesson.
    const visit = this.#enter(lesson, lesson.steps[step - 1] ? step : 1, predictions);
    const { signal } = visit.ending;
    const { cluster } = this.#options;
    this.#work = this.#work.then(async () => {
      if (signal.aborted) return null;
      try {
        await cluster.renew(lesson.settings);
        return signal.aborted ? null : await this.#run(visit);
      } catch (error) {
        const outcome = { type: 'failed', why: toErrorData(error).message } as const;
        if (!signal.aborted) visit.board.emit({ type: 'end', outcome });
        return outcome;
      }
    });
  }

  #enter(lesson: Lesson, firstStep = 1, predictions: PredictionsByStep = {}): Visit {
    this.#leave();
    const { cluster, pace, onEvent, lessons: course } = this.#options;
    const board = new LessonDisplay({ view: () => cluster.view(), pace, course, onEvent });
    board.journal.resume(lesson, predictions, firstStep);
    board.subscribe(() => {
      if (board === this.#visit?.board) this.#changed();
    });
    this.#visit = { lesson, board, ending: new AbortController(), firstStep };
    this.#changed();
    return this.#visit;
  }

  #leave(): void {
    this.#visit?.ending.abort();
    this.#visit = null;
    this.#changed();
  }

  #run({ lesson, board, ending: { signal }, firstStep }: Visit): Promise<LessonOutcome> {
    const { cluster, pace } = this.#options;
    const options = { isAuto: pace !== null, stepTimeoutMs, signal, firstStep };
    return runLesson(lesson, cluster, board, options);
  }

  /** From the end of a lesson to the next one. */
  #goOn(): void {
    const next = this.#next();
    if (next) this.#begin(next);
    else this.#leave();
  }

  #next(): Lesson | null {
    const { lessons } = this.#options;
    const at = lessons.findIndex(({ name }) => name === this.#visit?.lesson.name);
    return at < 0 ? null : (lessons[at + 1] ?? null);
  }

  #find(name: string): Lesson {
    const lesson = this.#options.lessons.find((one) => one.name === name);
    if (lesson) return lesson;
    throw new LetoError('LETO_BAD_OPTION', `there is no lesson ${name}`);
  }

  #changed(): void {
    this.#state = this.#current();
    for (const listener of [...this.#listeners]) listener();
  }

  #current(): DeskState {
    const lessons = this.#options.lessons.map(({ name, title, track }) => ({ name, title, track }));
    const visit = this.#visit;
    if (!visit)
      return {
        lessons,
        current: null,
        step: 0,
        predictions: {},
        isOver: false,
        card: null,
        notes: [],
        report: null,
      };
    const { lesson, board } = visit;
    const card = isOver(visit) ? this.#withNextLesson(board.card) : board.card;
    const { number = visit.firstStep } =
      board.events.findLast((event) => event.type === 'step') ?? {};
    const step = isOver(visit) ? undefined : lesson.steps[number - 1];
    const notes = step ? presenterNotes(step) : [];
    return {
      lessons,
      current: lesson.name,
      step: number,
      predictions: board.journal.predictions.counted,
      isOver: isOver(visit),
      card,
      notes,
      report: isOver(visit) ? renderLessonReport(board.events) : null,
    };
  }

  #withNextLesson(card: LessonCard | null): LessonCard | null {
    const next = this.#next();
    if (!next || !card) return card;
    const actions = card.actions.map((action) => {
      return action.request === 'go' ? { ...action, text: `next lesson: ${next.title}` } : action;
    });
    return { ...card, actions: [...actions, wayOut] };
  }
}

function isOver({ board }: Visit): boolean {
  return board.events.at(-1)?.type === 'end';
}
