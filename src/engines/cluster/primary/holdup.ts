/** The faults `hang` and `delay` of an address. They hold its traffic back, but keep all of it, and keep it in order. */

import { Fifo } from '../../../core/base/index.ts';

interface HeldTask {
  readonly sinceMs: number;
  readonly run: () => void;
}

/** Runs a task once the faults allow it, and after the earlier tasks of its lane. The caller limits how many wait. */
export type Lane = (task: () => void) => void;

export class Holdup {
  #isHung = false;
  #delayMs = 0;
  /** For each lane in which tasks wait, the function that runs those that are due. */
  readonly #waiting = new Set<() => void>();

  hang(): void {
    this.#isHung = true;
  }

  delay(ms: number): void {
    this.#delayMs = ms;
    for (const flush of this.#waiting) flush();
  }

  heal(): void {
    this.#isHung = false;
    this.delay(0);
  }

  /** Returns the lane for one direction of a connection. Only replies are delayed, so a round trip is delayed once. */
  lane(direction: 'requests' | 'replies'): Lane {
    const tasks = new Fifo<HeldTask>();
    const delayMs = () => (direction === 'replies' ? this.#delayMs : 0);
    let timer: NodeJS.Timeout | undefined;
    const flush = () => {
      clearTimeout(timer);
      for (let task = tasks.first; task; task = tasks.first) {
        if (this.#isHung) return;
        const leftMs = task.sinceMs + delayMs() - performance.now();
        if (leftMs > 0) {
          timer = setTimeout(flush, leftMs);
          return;
        }
        tasks.take();
        task.run();
      }
      this.#waiting.delete(flush);
    };
    return (run) => {
      if (!this.#isHung && delayMs() === 0 && !tasks.first) return run();
      tasks.add({ sinceMs: performance.now(), run });
      this.#waiting.add(flush);
      flush();
    };
  }
}
