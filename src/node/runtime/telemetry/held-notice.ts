/**
 * Tells the supervisor, while time is stopped, that a step would meet something new at this node:
 * another held message, or another next timer. The supervisor then asks for them (force-event.ts).
 */

import type { FromNode } from '../../../core/control/index.js';

/** One notice stands for all changes of such an interval. */
const intervalMs = 100;

export class HeldNotice {
  readonly #post: (message: FromNode) => void;
  #timer: NodeJS.Timeout | null = null;
  #nextTimerAtMs = Number.NaN;

  constructor(post: (message: FromNode) => void) {
    this.#post = post;
  }

  messageHeld(): void {
    this.#timer ??= setTimeout(() => this.#send(), intervalMs);
  }

  /** Must be called after each turn while time is stopped. */
  nextTimerIsAt(ms: number): void {
    if (ms === this.#nextTimerAtMs) return;
    this.#nextTimerAtMs = ms;
    this.#timer ??= setTimeout(() => this.#send(), intervalMs);
  }

  stop(): void {
    if (this.#timer) clearTimeout(this.#timer);
  }

  #send(): void {
    this.#timer = null;
    this.#post({ type: 'heldChanged' });
  }
}
