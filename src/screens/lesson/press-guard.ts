/**
 * Keeps a stray press of Next from dismissing what has only just appeared. Such a press is the second half of a double
 * click, comes from a held key, or was meant to finish a step that has just ended by itself.
 */

/** How long Next is ignored. Both exceed a double click, and the delay before a held key repeats. */
const holdMs = { question: 1500, result: 800 } as const;
/** Each ignored press blocks the next for this long, so a held key never gets through, but steady clicking does. */
const repeatMs = 200;

export class PressGuard {
  readonly #onReady: () => void;
  readonly #timers = new Map<'hold' | 'repeat', ReturnType<typeof setTimeout>>();

  constructor(onReady = () => {}) {
    this.#onReady = onReady;
  }

  get isReady(): boolean {
    return this.#timers.size === 0;
  }

  /** Protects what has just appeared. Null lifts the protection. */
  protect(shown: keyof typeof holdMs | null): void {
    for (const timer of this.#timers.values()) clearTimeout(timer);
    this.#timers.clear();
    if (shown !== null) this.#block('hold', holdMs[shown]);
  }

  /** Records a press, and returns true if it counts. */
  admit(): boolean {
    if (!this.isReady) this.#block('repeat', repeatMs);
    return this.isReady;
  }

  #block(reason: 'hold' | 'repeat', ms: number): void {
    const release = () => {
      this.#timers.delete(reason);
      if (this.isReady) this.#onReady();
    };
    clearTimeout(this.#timers.get(reason));
    this.#timers.set(reason, setTimeout(release, ms));
  }
}
