/** Counts the keys that were written to one database, to say how many it must hold at the end. */

/** Later expiry dates are not tracked, which bounds the memory: no transfer lasts so long. */
const trackedMsMax = 7 * 24 * 3_600_000;
/** The clock of the target is known only so well. */
const clockErrorMs = 1000;

export class KeyTally {
  readonly #startMs: number;
  #count = 0;
  #expiredAtStart = 0;
  /** How many keys expire in each second after the start. */
  readonly #bySecond = new Map<number, number>();

  /** All dates are by the clock of the target. */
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

  /** The keys that have certainly expired by then. */
  expiredBy(nowMs: number): number {
    let count = this.#expiredAtStart;
    for (const [second, keys] of this.#bySecond) if ((second + 1) * 1000 <= nowMs) count += keys;
    return count;
  }

  /** The keys that certainly have not. */
  remainingAt(nowMs: number): number {
    return this.#count - this.expiredBy(nowMs + clockErrorMs + 1000);
  }
}
