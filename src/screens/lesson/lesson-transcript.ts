/**
 * The timestamped event log of one lesson: the runner's events, interleaved with the student's predictions and the
 * viewers' votes. Every lesson UI keeps a transcript.
 */

import { ClassVotes } from './class-votes.ts';
import type { Lesson } from './lesson.ts';
import type { LessonEvent, TimedLessonEvent } from './lesson-events.ts';
import { Predictions, type PredictionsByStep, scoreOf } from './predictions.ts';

/** The lessons that can be taken, in their order. */
export type Course = readonly Pick<Lesson, 'name' | 'title' | 'track'>[];

export type LessonRecord = Pick<LessonTranscript, 'events'> &
  Partial<Pick<LessonTranscript, 'predictions' | 'votes'>>;

export class LessonTranscript {
  readonly events: TimedLessonEvent[];
  readonly predictions: Predictions;
  readonly votes: ClassVotes;
  readonly #course: Course;
  #restored: readonly LessonEvent[] = [];

  /** `earlier` is the record of a visit to the same lesson, which this one continues. */
  constructor(course: Course, earlier?: LessonRecord) {
    this.#course = course;
    this.events = [...(earlier?.events ?? [])];
    this.predictions = earlier?.predictions ?? new Predictions();
    this.votes = earlier?.votes ?? new ClassVotes();
  }

  /** Restores the predictions that a link has kept. Call this before the lesson runs. */
  resume(lesson: Lesson, predictions: PredictionsByStep, firstStep: number): void {
    this.#restored = this.predictions.restore(lesson, predictions, firstStep);
  }

  /** Makes a question whose answer has been shown start without choices and votes, when its step is repeated. */
  askAgain(): void {
    this.predictions.askAgain();
    this.votes.askAgain();
  }

  /** Records a lesson event and any derived events (predictions, votes, summary). Returns all that were recorded. */
  add(event: LessonEvent): readonly TimedLessonEvent[] {
    const at = new Date().toISOString();
    const added = [
      ...this.predictions.follow(event),
      ...this.votes.follow(event),
      ...(event.type === 'end' && event.outcome.type === 'done' ? this.#summary() : []),
      event.type === 'lesson' && this.events.length > 0 ? { ...event, isContinued: true } : event,
      ...(event.type === 'lesson' ? this.#restored : []),
    ].map((one) => ({ at, ...one }));
    this.events.push(...added);
    return added;
  }

  #summary(): readonly LessonEvent[] {
    const name = this.events.find((event) => event.type === 'lesson')?.name;
    const lastCore = this.#course.findLast(({ track }) => track === 'core');
    const endsCorePath = lastCore !== undefined && lastCore.name === name;
    const score = scoreOf(this.events);
    return score.made > 0 || endsCorePath ? [{ type: 'summary', ...score, endsCorePath }] : [];
  }
}

export const corePathEndText =
  'You have finished the core path. The advanced lessons can be taken in any order.';
