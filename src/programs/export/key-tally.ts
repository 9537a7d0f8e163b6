/** Counts the keys copied to a Redis database and when they expire, so that its final key count can be verified. */

/** Expiry times further ahead than this are not tracked, to bound memory. No export or import takes that long. */
const trackedMsMax = 7 * 24 * 3_600_000;
/** The margin of error in our estimate of the target server's clock. */
const clockErrorMs = 1000;

export class KeyTally {
  readonly #startMs: number;
  #count = 0;
  #expiredAtStart = 0;
  /** The number of keys that expire in each second, keyed by Unix time. */
  readonly #bySecond = new Map<number, number>();

  /** `startMs` and all other times are on the target server's clock. */
  constructor(startMs: number) {
    this.#startMs = startMs;
  }

  addKey(): void {
    this.#count += 1;
  }

  addExpiry(dateMs: number): void {
    const second = Math.floor(dateMs / 1000);
    if (dateMs <= this.#startMs) this.#expiredAtStart += 1;
    else if (dateMs < this.#startMs + trackedMsMax)
      this.#bySecond.set(second, (this.#bySecond.get(second) ?? 0) + 1);
  }

  /** Returns the number of keys that have certainly expired by `nowMs`. */
  expiredBy(nowMs: number): number {
    let count = this.#expiredAtStart;
    for (const [second, keys] of this.#bySecond) if ((second + 1) * 1000 <= nowMs) count += keys;
    return count;
  }

  /** Returns the number of keys that have certainly not expired by `nowMs`. */
  remainingAt(nowMs: number): number {
    return this.#count - this.expiredBy(nowMs + clockErrorMs + 1000);
  }
}
