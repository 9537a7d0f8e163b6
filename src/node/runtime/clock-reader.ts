/** Feeds the cluster's clock to a replica. The driver (driver.ts, or a simulated one) decides when. */

import type { ClusterClock } from '../../core/control/index.js';
import type { Replica } from '../../core/replica/index.js';

export class ClockReader {
  readonly #clock: ClusterClock;
  /** The clock's `changeCount` when the replica was last updated. */
  #knownChanges: number;
  readonly #dateMs: () => number;
  readonly #isTrusted: boolean;

  /**
   * `dateMs` returns Unix time in whole milliseconds. With `isTrusted`, the replica is not notified of clock changes,
   * which models a node that is unaware that its clock is wrong.
   */
  constructor(clock: ClusterClock, dateMs = Date.now, isTrusted = false) {
    this.#isTrusted = isTrusted;
    this.#clock = clock;
    this.#dateMs = dateMs;
    this.#knownChanges = clock.changeCount;
  }

  /** True if the clock's `changeCount` has advanced since the replica was last updated. */
  get hasNews(): boolean {
    return this.#clock.changeCount !== this.#knownChanges;
  }

  /**
   * Passes the current time to the replica. Must be called at the start of each turn. `changeCount` is read before the
   * time, so a change between the two reads is reported in the next turn.
   */
  update(replica: Replica): void {
    const { changeCount } = this.#clock;
    replica.handle({ type: 'clock', nowMs: this.#clock.nowMs, dateMs: this.#dateMs() });
    if (changeCount === this.#knownChanges) return;
    this.#knownChanges = changeCount;
    if (!this.#isTrusted) replica.handle({ type: 'timeDisturbed' });
  }
}
