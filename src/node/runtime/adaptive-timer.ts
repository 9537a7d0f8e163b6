/** A repeating timer that slows down while nothing happens, because each wake-up of an idle thread costs CPU time. */

interface Intervals {
  readonly busy: number;
  readonly idle: number;
}

/** How many ticks follow a `wake` at the short interval. */
export const busyTicksMax = 20;

export class AdaptiveTimer {
  readonly #intervalMs: Intervals;
  readonly #onTick: (isIdle: boolean) => void;
  #timer: NodeJS.Timeout | null = null;
  #busyTicksLeft = busyTicksMax;

  constructor(intervalMs: Intervals, onTick: (isIdle: boolean) => void) {
    this.#intervalMs = intervalMs;
    this.#onTick = onTick;
  }

  get isIdle(): boolean {
    return this.#busyTicksLeft === 0;
  }

  start(): void {
    if (!this.#timer) this.#schedule(this.#intervalMs.busy);
    this.wake();
  }

  stop(): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
  }

  /** Returns to the short interval. The first tick takes half of it, the average wait for a timer that never slows. */
  wake(): void {
    if (this.#timer && this.isIdle) this.#schedule(this.#intervalMs.busy / 2);
    this.#busyTicksLeft = busyTicksMax;
  }

  #schedule(ms: number): void {
    this.stop();
    this.#timer = setTimeout(() => this.#tick(), ms);
  }

  #tick(): void {
    const wasIdle = this.isIdle;
    if (!wasIdle) this.#busyTicksLeft -= 1;
    this.#schedule(this.isIdle ? this.#intervalMs.idle : this.#intervalMs.busy);
    this.#onTick(wasIdle);
  }
}
