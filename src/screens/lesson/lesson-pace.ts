/** The timer that advances a lesson at a fixed pace with `--auto`, in place of a student. */

import type { LessonEvent } from './lesson-events.ts';

export class LessonPace {
  readonly #paceMs: number;
  #beganMs = performance.now();

  constructor(paceMs: number) {
    this.#paceMs = paceMs;
  }

  /** Restarts the timer whenever new text is shown, to give the audience time to read it. */
  follow({ type }: LessonEvent): void {
    if (type === 'step' || type === 'evidence' || type === 'end') this.#beganMs = performance.now();
  }

  isOver(): boolean {
    return performance.now() >= this.#beganMs + this.#paceMs;
  }
}
