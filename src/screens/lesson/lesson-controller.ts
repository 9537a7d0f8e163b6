/**
 * Manages lessons for the web page, on both real and simulated clusters: starts the lesson that the student picks,
 * handles the student's requests, and publishes the state to show. run-lesson.ts runs each lesson.
 */

import { LetoError, Listeners, toErrorData, unreachable } from '../../core/base/index.ts';
import type { Audience, ViewerRequest } from './audience.ts';
import { inListOrder, type Lesson, type Step } from './lesson.ts';
import { isDriving, type LessonCard } from './lesson-card.ts';
import { LessonDisplay } from './lesson-display.ts';
import type { LessonCluster, LessonRequest } from './lesson-environment.ts';
import type { LessonOutcome, TimedLessonEvent } from './lesson-events.ts';
import type { LessonPace } from './lesson-pace.ts';
import type { Course, LessonRecord } from './lesson-transcript.ts';
import { Predictions, type PredictionsByStep } from './predictions.ts';
import { renderLessonReport } from './report.ts';
import { runLesson } from './run-lesson.ts';
import { workshopIn } from './workshop.ts';

/** The lesson state that the web page renders. */
export interface ControllerState {
  readonly lessons: Course;
  readonly current: string | null;
  /** True if the current lesson is taken as part of the workshop. */
  readonly isWorkshop?: boolean;
  /** The number of the step that is shown, or that the lesson will begin with. 0 when there is no lesson. */
  readonly step: number;
  /** The student's scored predictions: only the first attempt at each step counts. */
  readonly predictions: PredictionsByStep;
  /** True once the current lesson has ended and no longer watches its cluster. */
  readonly isOver: boolean;
  /** True if the current lesson chooses what each step shows. Otherwise it has the whole dashboard. */
  readonly isDirected?: boolean;
  /** True while background writes must stop. */
  readonly stopsWrites?: boolean;
  /** The number of characters that the lesson's longest step shows at once. The page keeps room for that many. */
  readonly textLengthMax?: number;
  /** The content of the lesson panel. Null when no lesson is open. */
  readonly card: LessonCard | null;
  /** The speaker notes for the current step. Sent only to the presenter, because they reveal the answer. */
  readonly notes: readonly PresenterNote[];
  /** The report of the lesson as Markdown, once it has ended. */
  readonly report: string | null;
  /** The report of the latest lesson that was finished and then left, perhaps by one press too many. */
  readonly finished?: FinishedLesson | null;
  /** Where a lesson was left before its end, also for another one. */
  readonly left?: { readonly title: string; readonly step: number };
  /** This page's role in the classroom. Absent when no viewers can connect. */
  readonly audience?: Audience;
}

/** A request from the web page to begin, control, vote in or leave a lesson. */
export type ControllerRequest =
  /** Starts a lesson. To resume one, pass the `step` reached and the student's answers so far (`predictions`). */
  | {
      readonly type: 'begin';
      readonly name: string;
      readonly isWorkshop?: boolean | undefined;
      readonly step?: number | undefined;
      readonly predictions?: PredictionsByStep | undefined;
    }
  | { readonly type: 'ask'; readonly request: LessonRequest }
  | { readonly type: 'predict'; readonly choice: number }
  | { readonly type: 'leave' }
  /** Goes on with the lesson that was left, at the same step and with its report, the student's score and the class's votes. */
  | { readonly type: 'continue' }
  | ViewerRequest;

/** What a link to a lesson leaves out. */
export interface LessonProgress {
  readonly events: readonly TimedLessonEvent[];
  /** The student's choice in the current step, which may not have been played yet. */
  readonly chosen: number | null;
}

interface FinishedLesson {
  readonly name: string;
  readonly title: string;
  readonly report: string;
}

interface ControllerOptions {
  readonly lessons: readonly Lesson[];
  readonly cluster: LessonCluster;
  /** The timer that advances the lesson with `--auto`. Null when the student advances it by hand. */
  readonly pace: LessonPace | null;
  readonly onEvent?: (event: TimedLessonEvent) => void;
}

/** The state of one lesson, from when the student picks it until the student leaves it. */
interface Visit {
  readonly lesson: Lesson;
  readonly display: LessonDisplay;
  readonly ending: AbortController;
  readonly firstStep: number;
  readonly next: Lesson | null;
  readonly isWorkshop: boolean;
}

type Start = Omit<Extract<ControllerRequest, { type: 'begin' }>, 'type' | 'name'> & {
  readonly earlier?: LessonRecord;
};

/** How long a lesson step may take to complete once its command has been run on the student's behalf. */
const stepTimeoutMs = 120_000;

export class LessonController {
  readonly #options: ControllerOptions;
  readonly #listeners = new Listeners();
  #visit: Visit | null = null;
  /** The latest lesson that was left before its end. */
  #left: (Start & { readonly lesson: Lesson; readonly step: number }) | null = null;
  #finished: FinishedLesson | null = null;
  /** Settles once no lesson is running on the cluster. The next lesson waits for it. */
  #work: Promise<LessonOutcome | null> = Promise.resolve(null);
  #state: ControllerState;

  constructor(options: ControllerOptions) {
    this.#options = { ...options, lessons: inListOrder(options.lessons) };
    this.#state = this.#current();
  }

  /** Returns the current state. The object's identity changes only when the state does. */
  readonly state = () => this.#state;

  /** Calls the listener after each state change. Returns a function that unsubscribes it. */
  readonly subscribe = this.#listeners.subscribe;

  /** @throws {LetoError} LETO_BAD_OPTION for an unknown lesson */
  take(request: ControllerRequest): void {
    switch (request.type) {
      case 'begin':
        this.#keepPlace(false);
        this.#begin(this.#find(request.name), request);
        break;
      case 'ask':
        this.#visit?.display.ask(request.request);
        if (this.#state.isOver && this.#visit?.display.takeRequest() === 'go') this.#beginNext();
        break;
      case 'predict':
        this.#visit?.display.predict(request.choice);
        break;
      case 'join':
      case 'vote':
        throw new LetoError('LETO_NODE_STATE', 'only viewers vote');
      case 'leave':
        this.#leave();
        break;
      case 'continue':
        this.#continue();
        break;
      default:
        unreachable(request);
    }
  }

  /** Returns the state for a view-only participant, without anything that would reveal an answer early. */
  viewerState(voter: string | null): ControllerState {
    const card = this.#visit?.display.viewerCard(voter) ?? null;
    return { ...this.#state, card, predictions: {}, notes: [], report: null, finished: null };
  }

  /** @throws {LetoError} LETO_NODE_STATE when voting on `step` is closed, LETO_BAD_OPTION for an unknown choice */
  vote(voter: string, step: number, choice: number): void {
    if (!this.#visit) throw new LetoError('LETO_NODE_STATE', 'no lesson is given');
    this.#visit.display.vote(voter, step, choice);
  }

  /** Runs a lesson on the existing cluster, which must be fresh and ready, and resolves with its outcome. */
  teach(lesson: Lesson, isWorkshop = false, step = 1): Promise<LessonOutcome> {
    const outcome = this.#run(this.#enter(lesson, { isWorkshop, step }));
    this.#work = outcome.catch(() => null);
    return outcome;
  }

  get progress(): LessonProgress {
    const { events = [], predictions } = this.#visit?.display.transcript ?? {};
    return { events, chosen: predictions?.chosen ?? null };
  }

  /** Begins a lesson where a link says. The page has kept its progress through a reload. */
  reopen(place: Start & { readonly name: string }, { events, chosen }: LessonProgress): void {
    // The link has the predictions, and they are marked again.
    const kept = events.filter(({ type }) => !['predicted', 'summary', 'end'].includes(type));
    const predictions = new Predictions(chosen === null ? [] : [[place.step ?? 1, chosen]]);
    this.#begin(this.#find(place.name), { ...place, earlier: { events: kept, predictions } });
  }

  /** Aborts the lesson and resolves with its outcome, or with null if it produced none or never started. */
  close(): Promise<LessonOutcome | null> {
    this.#visit?.ending.abort();
    return this.#work;
  }

  #begin(lesson: Lesson, start: Start): void {
    const visit = this.#enter(lesson, start);
    const { signal } = visit.ending;
    const { cluster } = this.#options;
    this.#work = this.#work.then(async () => {
      if (signal.aborted) return null;
      try {
        await cluster.renew(lesson.settings);
        return signal.aborted ? null : await this.#run(visit);
      } catch (error) {
        const outcome = { type: 'failed', why: toErrorData(error).message } as const;
        if (!signal.aborted) visit.display.emit({ type: 'end', outcome });
        return outcome;
      }
    });
  }

  #enter(
    lesson: Lesson,
    { step = 1, predictions = {}, isWorkshop = false, earlier }: Start,
  ): Visit {
    this.#visit?.ending.abort();
    // Fall back to step 1 if the step does not exist: a saved URL may predate an edit to the lesson.
    const firstStep = lesson.steps[step - 1] ? step : 1;
    const { cluster, pace, onEvent, lessons: course } = this.#options;
    const display = new LessonDisplay({ view: () => cluster.view(), pace, course, onEvent });
    const path = isWorkshop ? workshopIn(course) : course;
    const next = path.find((_, at) => path[at - 1]?.name === lesson.name) ?? null;
    display.begin(next ?? (isWorkshop ? 'closing' : null), earlier);
    display.transcript.resume(lesson, predictions, firstStep);
    display.subscribe(() => {
      if (display === this.#visit?.display) this.#changed();
    });
    this.#visit = { lesson, display, ending: new AbortController(), firstStep, next, isWorkshop };
    this.#changed();
    return this.#visit;
  }

  #continue(): void {
    const left = this.#left;
    if (!left) return;
    this.#left = null;
    this.#keepPlace(false);
    this.#begin(left.lesson, left);
  }

  #leave(): void {
    if (!this.#visit) return;
    this.#keepPlace(true);
    this.#visit.ending.abort();
    this.#visit = null;
    this.#changed();
  }

  /** Notes where the open lesson can be continued. One that was opened by a slip must not displace the one before. */
  #keepPlace(isLeaving: boolean): void {
    if (!this.#visit) return;
    const { lesson, display, next, isWorkshop } = this.#visit;
    const { step, isOver, report } = this.#state;
    if (report !== null) this.#finished = { name: lesson.name, title: lesson.title, report };
    const { events, predictions, votes } = display.transcript;
    // A copy of the events, because those of the visit are about to end with "stopped".
    const earlier = { events: [...events], predictions, votes };
    // Between two lessons of the workshop, the place to continue is the start of the next one.
    if (isOver)
      this.#left = isLeaving && isWorkshop && next ? { lesson: next, step: 1, isWorkshop } : null;
    else if (step > 1 || (isLeaving && !this.#left))
      this.#left = { lesson, step, isWorkshop, earlier };
  }

  #run({ lesson, display, ending: { signal }, firstStep }: Visit): Promise<LessonOutcome> {
    const { cluster, pace } = this.#options;
    const options = { isAuto: pace !== null, stepTimeoutMs, signal, firstStep };
    return runLesson(lesson, cluster, display, options);
  }

  /** Begins the next lesson of the course, or leaves after the last one. */
  #beginNext(): void {
    const { next, isWorkshop } = this.#visit ?? {};
    if (next) {
      this.#keepPlace(false);
      this.#begin(next, { isWorkshop });
    } else this.#leave();
  }

  #find(name: string): Lesson {
    const lesson = this.#options.lessons.find((one) => one.name === name);
    if (lesson) return lesson;
    throw new LetoError('LETO_BAD_OPTION', `there is no lesson ${name}`);
  }

  #changed(): void {
    this.#state = this.#current();
    this.#listeners.emit();
  }

  #current(): ControllerState {
    const lessons = this.#options.lessons.map(({ name, title, track }) => ({ name, title, track }));
    const kept = {
      ...(this.#left && { left: { title: this.#left.lesson.title, step: this.#left.step } }),
      ...(this.#finished && { finished: this.#finished }),
    };
    if (!this.#visit)
      return {
        lessons,
        current: null,
        step: 0,
        predictions: {},
        isOver: false,
        card: null,
        notes: [],
        report: null,
        ...kept,
      };
    const { lesson, display, firstStep, isWorkshop } = this.#visit;
    const isOver = display.events.at(-1)?.type === 'end';
    const { number = firstStep } = display.events.findLast((event) => event.type === 'step') ?? {};
    const step = isOver ? undefined : lesson.steps[number - 1];
    const notes = step ? presenterNotes(step) : [];
    return {
      lessons,
      current: lesson.name,
      step: number,
      predictions: display.transcript.predictions.counted,
      isOver,
      isDirected: lesson.steps.some(({ cues }) => cues),
      stopsWrites: lesson.undoesDetours && isDriving(display.card),
      textLengthMax: Math.max(...lesson.steps.map(textLengthOf)),
      isWorkshop,
      card: display.card,
      notes,
      report: isOver ? renderLessonReport(display.events) : null,
      ...kept,
    };
  }
}

/** Even a short paragraph or choice takes a line of its own, and so the room of this many characters. */
const lineLength = 90;

/** The choices stand beside the text, so the longer of the two decides. */
function textLengthOf({ instructions, question, answer, choices, rebuttals }: Step): number {
  const roomFor = (lines: readonly string[]) =>
    lines.reduce((sum, { length }) => sum + Math.max(lineLength, length), 0);
  const paragraphs = (instructions + question + answer).split(/\n+/);
  const rebutted = rebuttals.map((rebuttal) => roomFor([...choices.slice(0, 2), rebuttal]));
  return Math.max(roomFor(paragraphs), roomFor(choices), ...rebutted);
}

interface PresenterNote {
  readonly label: 'Ask' | 'Say' | 'If it goes wrong';
  readonly text: string;
}

/** Returns a step's non-empty presenter notes in speaking order. docs/teaching/workshop.md prints the same notes. */
function presenterNotes({ question, answer, hint }: Step): readonly PresenterNote[] {
  const notes: readonly PresenterNote[] = [
    { label: 'Ask', text: question },
    { label: 'Say', text: answer },
    { label: 'If it goes wrong', text: hint },
  ];
  return notes.filter(({ text }) => text !== '');
}
