/**
 * Notifies the supervisor, while time is stopped, that this node has a new held message or a different next timer. The
 * supervisor then requests the details (force-event.ts).
 */

import type { FromNode } from '../../../core/control/index.js';

/** All changes within this interval are coalesced into one notification. */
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
