/**
 * Keeps what one lesson has shown and what its student has asked for. The terminal and the page both show
 * the card that follows from it (lesson-card.ts).
 */

import type { ClusterView } from '../control/index.js';
import { keyOf } from '../control/index.js';
import { type LessonCard, lessonCard } from './lesson-card.js';
import type { LessonRequest, LessonUi } from './lesson-environment.js';
import type { LessonEvent, TimedLessonEvent } from './lesson-events.js';
import type { LessonPace } from './lesson-pace.js';
import { Predictions } from './predictions.js';

export class LessonBoard implements LessonUi {
  readonly pausesAfterSteps = true;
  readonly events: TimedLessonEvent[] = [];
  readonly predictions = new Predictions();
  readonly #view: () => ClusterView;
  readonly #pace: LessonPace | null;
  readonly #goKey: string;
  readonly #listeners = new Set<() => void>();
  #request: LessonRequest | null = null;
  #card: LessonCard | null = null;

  /** `pace` is null when a student sets the pace. `goKey` is the key that goes on. */
  constructor(view: () => ClusterView, pace: LessonPace | null, goKey = keyOf('go', 'lesson')) {
    this.#view = view;
    this.#pace = pace;
    this.#goKey = goKey;
  }

  /** Null before the first step. */
  get card(): LessonCard | null {
    return this.#card;
  }

  emit(event: LessonEvent): void {
    this.events.push({ at: new Date().toISOString(), ...event });
    this.#pace?.follow(event);
    this.#card = lessonCard(this.events, this.#view(), this.#goKey);
    for (const listener of this.#listeners) listener();
  }

  /** Notes what the student wants. The lesson looks at it soon. */
  ask(request: LessonRequest): void {
    this.#request = request;
  }

  takeRequest(): LessonRequest | null {
    const request = this.#request ?? (this.#pace?.isOver() ? 'go' : null);
    this.#request = null;
    return request;
  }

  /** Calls the listener after each event. Returns the way out. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
