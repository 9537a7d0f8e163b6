/**
 * Tracks the student's predictions in one lesson. A choice can be changed until its step runs, and only the first run
 * of each step counts towards the score.
 */

import type { Lesson } from './lesson.ts';
import type { LessonEvent, LessonEventOf } from './lesson-events.ts';

/** Maps a step number to the zero-based index of the chosen answer. */
export type PredictionsByStep = Readonly<Record<number, number>>;

export class Predictions {
  readonly #counted = new Map<number, number>();
  /** The steps whose answer the student has seen. */
  readonly #revealed = new Set<number>();
  #step: LessonEventOf<'step'> | null = null;
  #chosen: number | null = null;
  #isOpen = false;

  /** True while the student can still pick or change a prediction for the current step. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** The student's choice in the current step, whether or not it counts towards the score. */
  get chosen(): number | null {
    return this.#chosen;
  }

  get counted(): PredictionsByStep {
    return Object.fromEntries(this.#counted);
  }

  /** Selects a choice. Returns false if the step has no such choice or has already run. */
  choose(choice: number): boolean {
    if (!this.#isOpen || this.#step?.choices[choice] === undefined) return false;
    this.#chosen = choice;
    return true;
  }

  /** Locks in the student's prediction when a lesson step starts to run. Returns false if no question was open. */
  commit(): boolean {
    if (!this.#isOpen || !this.#step) return false;
    this.#isOpen = false;
    const { number } = this.#step;
    const isFirst = !this.#counted.has(number) && !this.#revealed.has(number);
    if (isFirst && this.#chosen !== null) this.#counted.set(number, this.#chosen);
    return true;
  }

  /**
   * Updates the predictions from a lesson event. If the event reveals the answer to a question on which the student
   * made a prediction, returns a `predicted` event, which the caller emits first.
   */
  follow(event: LessonEvent): readonly LessonEvent[] {
    if (event.type === 'step') {
      // A step that starts again before its answer was shown keeps the choice.
      if (event.number !== this.#step?.number || this.#revealed.has(event.number))
        this.#chosen = null;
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
      const choice = earlier[at + 1];
      if (choice === undefined || step.choices[choice] === undefined) return [];
      this.#counted.set(at + 1, choice);
      return at + 1 < firstStep ? this.#reveal(at + 1, step) : [];
    });
  }

  #reveal(number: number, { question, choices, correct, rebuttals }: AskedStep): LessonEvent[] {
    const choice = this.#counted.get(number);
    const isFirst = !this.#revealed.has(number);
    this.#revealed.add(number);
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
