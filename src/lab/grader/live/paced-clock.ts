/** Paces the lab's simulated time against real time, at a chosen speed. The caller supplies the real time. */

import { liveLimits } from './live-limits.ts';

export class PacedClock {
  #virtualMs = 0;
  #realMs = 0;
  #speed = 0;

  set(virtualMs: number, speed: number, realMs: number): void {
    this.#virtualMs = virtualMs;
    this.#speed = speed;
    this.#realMs = realMs;
  }

  /**
   * Returns the time that the simulation should have reached, but at most `lagMsMax` past its next event (`dueAtMs`).
   * So if the nodes are too slow to keep up, the clock slips instead of racing to catch up later.
   */
  read(realMs: number, dueAtMs: number): number {
    const virtualMs = Math.min(this.#at(realMs), dueAtMs + liveLimits.lagMsMax);
    this.set(virtualMs, this.#speed, realMs);
    return virtualMs;
  }

  /** Returns the real milliseconds until virtual time `dueAtMs`, or Infinity if the clock is stopped before it. */
  waitMs(dueAtMs: number, realMs: number): number {
    const leftMs = dueAtMs - this.#at(realMs);
    return leftMs <= 0 ? 0 : leftMs / this.#speed;
  }

  #at(realMs: number): number {
    return this.#virtualMs + (realMs - this.#realMs) * this.#speed;
  }
}
