/**
 * Puts the events of all threads into the order in which they happened. Each thread has a port of its
 * own, so that an effect may be reported before its cause; it is held back until the cause is here.
 */

/**
 * How long a missing event is waited for in real time when a thread has ended that may have taken its
 * number: one that is killed before it reports the event leaves a gap for ever.
 */
const lostMsMax = 250;
/** The same for any other event. Its thread will report it, however busy the machine is. */
const lateMsMax = 10_000;

/** How many events are held back at once; beyond that the oldest ones wait no longer. */
export const heldMax = 10_000;

interface Ordered {
  readonly order: number;
}

/** Orders rise by 1 from 1 on. */
export class EventSequence<Event extends Ordered> {
  readonly #release: (event: Event) => void;
  readonly #waiting = new Map<number, Event>();
  readonly #skipped = new Set<number>();
  #next = 1;
  /** Up to this order events may be lost. */
  #lostUntil = 0;
  #timer: NodeJS.Timeout | null = null;
  #onComplete: (() => void)[] = [];

  /** `release` is called with each event, in order, except for one that comes after its time. */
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

  /** True when one of the events that are held back matches. */
  holds(isMatch: (event: Event) => boolean): boolean {
    for (const event of this.#waiting.values()) if (isMatch(event)) return true;
    return false;
  }

  /** Waits no longer for the event of this order, since there is none. */
  skip(order: number): void {
    if (order >= this.#next) this.#skipped.add(order);
    this.#releaseNext();
  }

  /** Must be called when a thread has ended, with the latest order that any thread has taken. */
  threadEnded(latestOrder: number): void {
    this.#lostUntil = latestOrder;
    this.#restartTimer();
  }

  /** Releases all events, whatever is missing between them. */
  flush(): void {
    while (this.#waiting.size > 0) this.#passGap();
  }

  /** Resolves once no event is held back. */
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

  /** After a stall of this thread, its timers fire before it reads the events that have come meanwhile. */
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
