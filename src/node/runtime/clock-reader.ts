/**
 * Tells a replica what the cluster's clock shows. When a node looks at the clock is up to its driver
 * (driver.ts), and in simulations to a virtual one.
 */

import type { ClusterClock } from '../../core/control/index.js';
import type { Replica } from '../../core/replica/index.js';

export class ClockReader {
  readonly #clock: ClusterClock;
  /** The `changeCount` of the clock that the replica knows. */
  #knownChanges: number;
  readonly #dateMs: () => number;
  readonly #isTrusted: boolean;

  /**
   * `dateMs` returns the date in whole ms since 1970. With `isTrusted` the replica hears of no disturbance, like a
   * node whose clock is wrong without its knowing.
   */
  constructor(clock: ClusterClock, dateMs = Date.now, isTrusted = false) {
    this.#isTrusted = isTrusted;
    this.#clock = clock;
    this.#dateMs = dateMs;
    this.#knownChanges = clock.changeCount;
  }

  /** True when time was disturbed and the replica has not been told yet. */
  get hasNews(): boolean {
    return this.#clock.changeCount !== this.#knownChanges;
  }

  /**
   * Must be called when a turn begins. The changes are read first: one that comes between the two
   * reads counts for the next turn.
   */
  tell(replica: Replica): void {
    const { changeCount } = this.#clock;
    replica.handle({ type: 'clock', nowMs: this.#clock.nowMs, dateMs: this.#dateMs() });
    if (changeCount === this.#knownChanges) return;
    this.#knownChanges = changeCount;
    if (!this.#isTrusted) replica.handle({ type: 'timeDisturbed' });
  }
}
