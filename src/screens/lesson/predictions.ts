/**
 * Tracks the student's predictions in one lesson. A choice can be changed until its step runs, and the one that
 * stands when the answer is first shown counts towards the score.
 */

import type { Lesson } from './lesson.ts';
import type { LessonEvent, LessonEventOf } from './lesson-events.ts';

/** Maps a step number to the zero-based index of the chosen answer. */
export type PredictionsByStep = Readonly<Record<number, number>>;

export class Predictions {
  readonly #counted = new Map<number, number>();
  /** The latest choice in each step, which the step shows again after Back or a restore. */
  readonly #chosen: Map<number, number>;
  /** The steps whose answer the student may have seen, so that a new choice no longer counts. */
  readonly #settled = new Set<number>();
  /** The steps whose prediction has been marked as right or wrong. */
  readonly #marked = new Set<number>();
  #step: LessonEventOf<'step'> | null = null;
  #isOpen = false;

  /** `chosen` has choices that the student may still change. */
  constructor(chosen: readonly (readonly [step: number, choice: number])[] = []) {
    this.#chosen = new Map(chosen);
  }

  /** True while the student can still pick or change a prediction for the current step. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** The student's choice in the current step, whether or not it counts towards the score. */
  get chosen(): number | null {
    return this.#chosen.get(this.#step?.number ?? 0) ?? null;
  }

  /** The choice that counts towards the score in the current step. */
  get scored(): number | null {
    return this.#counted.get(this.#step?.number ?? 0) ?? null;
  }

  get counted(): PredictionsByStep {
    return Object.fromEntries(this.#counted);
  }

  /** Selects a choice. Returns false if the step has no such choice or has already run. */
  choose(choice: number): boolean {
    if (!this.#isOpen || this.#step?.choices[choice] === undefined) return false;
    this.#chosen.set(this.#step.number, choice);
    return true;
  }

  /** Locks in the student's prediction when a lesson step starts to run. Returns false if no question was open. */
  commit(): boolean {
    if (!this.#isOpen || !this.#step) return false;
    this.#isOpen = false;
    const [{ number }, { chosen }] = [this.#step, this];
    if (chosen !== null && !this.#settled.has(number)) this.#counted.set(number, chosen);
    return true;
  }

  /** Clears the choice in the current step, if its answer has been shown. */
  askAgain(): void {
    const number = this.#step?.number ?? 0;
    if (this.#marked.has(number)) this.#chosen.delete(number);
  }

  /**
   * Updates the predictions from a lesson event. If the event reveals the answer to a question on which the student
   * made a prediction, returns a `predicted` event, which the caller emits first.
   */
  follow(event: LessonEvent): readonly LessonEvent[] {
    if (event.type === 'step') {
      this.#step = event;
      this.#isOpen = event.choices.length > 0;
    } else if (event.type === 'newCluster' || event.type === 'end') this.#isOpen = false;
    else if (isPlayed(event)) this.commit();
    if (event.type !== 'evidence' || !this.#step) return [];
    return this.#reveal(event.number, { ...this.#step, ...event });
  }

  /**
   * Restores saved predictions, and returns `predicted` events for the steps before `firstStep`. Unknown choices are
   * dropped: the predictions come from a URL, and the lesson may have changed.
   */
  restore({ steps }: Lesson, earlier: PredictionsByStep, firstStep: number): LessonEvent[] {
    return steps.flatMap((step, at) => {
      const [number, choice] = [at + 1, earlier[at + 1]];
      if (choice === undefined || step.choices[choice] === undefined) return [];
      this.#counted.set(number, choice);
      this.#chosen.set(number, choice);
      this.#settled.add(number);
      return number < firstStep ? this.#reveal(number, step) : [];
    });
  }

  #reveal(number: number, { question, choices, correct, rebuttals }: AskedStep): LessonEvent[] {
    const choice = this.#counted.get(number);
    const isFirst = !this.#marked.has(number);
    this.#marked.add(number);
    this.#settled.add(number);
    if (choice === undefined || !isFirst) return [];
    const isRight = correct === null ? null : choice === correct;
    const chosen = { choice, text: choices[choice] ?? '', rebuttal: rebuttals[choice] ?? '' };
    return [{ type: 'predicted', number, question, ...chosen, isRight }];
  }
}

type AskedStep = Pick<Lesson['steps'][number], 'question' | 'choices' | 'correct' | 'rebuttals'>;

function isPlayed(event: LessonEvent): boolean {
  if (event.type === 'did') return event.by === 'program';
  return event.type === 'playing' || event.type === 'evidence';
}

export interface Score {
  readonly right: number;
  /** The number of predictions made, excluding polls, which have no right answer. */
  readonly made: number;
}

export function scoreOf(events: readonly LessonEvent[]): Score {
  const marks = events.flatMap((event) =>
    event.type === 'predicted' ? (event.isRight ?? []) : [],
  );
  return { right: marks.filter(Boolean).length, made: marks.length };
}

/** Formats a score, such as "2 of 3 predictions right". Returns null if the student made none. */
export function scoreText({ right, made }: Score): string | null {
  if (made === 0) return null;
  return `${right} of ${made} ${made === 1 ? 'prediction' : 'predictions'} right`;
}
