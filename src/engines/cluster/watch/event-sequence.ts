/**
 * A reorder buffer for the events of all threads. Each thread reports on a separate port, so an effect may arrive
 * before its cause. Events are buffered and released by sequence number (`order`).
 */

/**
 * How long (real time) to wait for a missing event that may belong to a dead thread. A thread that is killed between
 * reserving a sequence number and reporting the event leaves a permanent gap.
 */
const lostMsMax = 250;
/** How long to wait for a missing event that must be merely late, because no thread has died. */
const lateMsMax = 10_000;

/** The most out-of-order events to buffer. Beyond this, the earliest gap in the sequence is skipped. */
export const heldMax = 10_000;

interface Ordered {
  readonly order: number;
}

/** Releases events by their sequence number `order`, which counts up from 1. */
export class EventSequence<Event extends Ordered> {
  readonly #release: (event: Event) => void;
  readonly #waiting = new Map<number, Event>();
  readonly #skipped = new Set<number>();
  #next = 1;
  /** Missing events up to this sequence number may have been lost with a dead thread. */
  #lostUntil = 0;
  #timer: NodeJS.Timeout | null = null;
  #onComplete: (() => void)[] = [];

  /** `release` is called with each event in order, except that an event that was given up on may still follow late. */
  constructor(release: (event: Event) => void) {
    this.#release = release;
  }

  add(event: Event): void {
    if (event.order < this.#next) {
      this.#release(event);
      return;
    }
    this.#waiting.set(event.order, event);
    if (this.#waiting.size > heldMax) this.#passGap();
    else this.#releaseNext();
  }

  /** True if `isMatch` accepts any event that is buffered until an earlier one arrives. */
  holds(isMatch: (event: Event) => boolean): boolean {
    for (const event of this.#waiting.values()) if (isMatch(event)) return true;
    return false;
  }

  /** Marks a sequence number as unused, so that later events do not wait for it. */
  skip(order: number): void {
    if (order >= this.#next) this.#skipped.add(order);
    this.#releaseNext();
  }

  /** Call this when a thread ends: missing events up to `latestOrder`, the last number issued, may never come. */
  threadEnded(latestOrder: number): void {
    this.#lostUntil = latestOrder;
    this.#restartTimer();
  }

  /** Delivers all buffered events in order, without waiting for missing earlier ones. */
  flush(): void {
    while (this.#waiting.size > 0) this.#passGap();
  }

  /** Resolves once no event is waiting in the buffer for an earlier one. */
  async complete(): Promise<void> {
    if (this.#waiting.size > 0) await new Promise<void>((done) => this.#onComplete.push(done));
  }

  #passGap(): void {
    this.#next = Math.min(...this.#waiting.keys());
    for (const order of this.#skipped) if (order < this.#next) this.#skipped.delete(order);
    this.#releaseNext();
  }

  #releaseNext(): void {
    const before = this.#next;
    for (let event = this.#takeNext(); event; event = this.#takeNext()) this.#release(event);
    if (this.#waiting.size === 0) for (const done of this.#onComplete.splice(0)) done();
    if (!this.#timer || this.#next > before) this.#restartTimer();
  }

  #restartTimer(): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
    if (this.#waiting.size === 0) return;
    const isLost = this.#next <= this.#lostUntil;
    this.#timer = setTimeout(() => this.#passGapSoon(), isLost ? lostMsMax : lateMsMax);
  }

  /**
   * Stops waiting for the next event in the sequence, unless it arrives in one more I/O poll. After the event loop
   * stalls, timers fire before messages are read, so the event may already be waiting on its port.
   */
  #passGapSoon(): void {
    const missing = this.#next;
    setImmediate(() => {
      if (this.#next === missing) this.#passGap();
    });
  }

  #takeNext(): Event | undefined {
    while (this.#skipped.delete(this.#next)) this.#next += 1;
    const event = this.#waiting.get(this.#next);
    if (!event) return undefined;
    this.#waiting.delete(this.#next);
    this.#next += 1;
    return event;
  }
}
