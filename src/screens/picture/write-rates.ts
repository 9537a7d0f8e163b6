/** Turns irregular readings of a write counter into rates that are steady, and never change afterwards. */

/** Rates are averaged over this long, which evens out the timing of the readings. */
const windowMs = 2000;
/** How long a rate holds without a further write. Under load, a leader reports a commit once a second. */
export const holdMs = 1250;
const pointsMax = 4000;

interface Point {
  readonly t: number;
  readonly count: number;
  readonly writes: number;
  /** Null if the writes since the previous point happened at unknown times. */
  readonly rate: number | null;
}

export class WriteRates {
  #points: Point[] = [];
  /** The time of the latest reading. */
  readAtMs = Number.NEGATIVE_INFINITY;
  /** When the leader changed. An average that reached back across a failover would understate the rate. */
  breaksMs: readonly number[] = [];

  /** Records the counter's value at `t`. `skipped` are values that stand for no write, such as a no-op's index. */
  record(t: number, count: number, skipped: readonly number[]): void {
    const last = this.#points.at(-1);
    const wasWatched = t - this.readAtMs <= windowMs;
    this.readAtMs = t;
    if (count === last?.count) return;
    const from = Math.min(count, last?.count ?? count);
    const writes = count - from - skipped.filter((one) => one > from && one <= count).length;
    const isKnown = last && (wasWatched || writes <= 1);
    this.#points.push({ t, count, writes, rate: isKnown ? this.#rateAt(t, writes) : null });
    if (this.#points.length > pointsMax) this.#points.shift();
  }

  /** Returns the writes per second in a period, ignoring writes before `sinceMs`. Null if unknown. */
  during(fromMs: number, toMs: number, sinceMs: number): number | null {
    const at = this.#points.findLastIndex(({ t }) => t <= toMs);
    const point = this.#points[at];
    if (!point) return null;
    if (point.t >= Math.max(sinceMs, fromMs - holdMs)) return point.rate;
    return this.#points[at + 1]?.rate === null ? null : 0;
  }

  #rateAt(t: number, latestWrites: number): number {
    let [fromMs, writes, pending] = [t, 0, latestWrites];
    const sinceMs = this.breaksMs.findLast((ms) => ms <= t) ?? 0;
    for (const point of this.#points.toReversed()) {
      if (point.t < sinceMs || fromMs - point.t > holdMs || t - fromMs >= windowMs) break;
      writes += pending;
      fromMs = point.t;
      pending = point.rate === null ? 0 : point.writes;
      if (point.rate === null) break;
    }
    // In the first second of a burst, dividing by the time would overstate the rate.
    return t - fromMs < 1000 ? writes + pending : Math.round((1000 * writes) / (t - fromMs));
  }
}
