/** Measures how long a node's latest writes took to be synced, in real milliseconds. */

import { percentile } from '../base/index.ts';

/** The p99 sync latency is computed over this many of the most recent disk writes. */
const writesMax = 128;

export class SyncTimes {
  readonly #latest: number[] = [];
  #count = 0;

  add(ms: number): void {
    this.#latest[this.#count % writesMax] = ms;
    this.#count += 1;
  }

  /** The total number of disk writes measured, including those too old to count toward `p99Ms`. */
  get count(): number {
    return this.#count;
  }

  /** The p99 sync latency of recent disk writes, rounded to 0.1 ms. Null before the first write. */
  get p99Ms(): number | null {
    const ms = percentile(this.#latest, 0.99);
    return ms && Math.round(ms * 10) / 10;
  }
}
