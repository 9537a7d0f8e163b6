/** The student's part with `--auto`: asks for the next thing at a pace. */

import type { LessonEvent } from './lesson-events.js';

export class LessonPace {
  readonly #paceMs: number;
  #beganMs = performance.now();

  constructor(paceMs: number) {
    this.#paceMs = paceMs;
  }

  /** Gives the audience time to read what has just been shown. */
  follow({ type }: LessonEvent): void {
    if (type === 'step' || type === 'evidence' || type === 'end') this.#beganMs = performance.now();
  }

  isOver(): boolean {
    return performance.now() >= this.#beganMs + this.#paceMs;
  }
}
