/**
 * While time is stopped, tells the thread that controls the cluster that a new message is waiting at this node, or that
 * its next timer has changed. That thread then requests the details (force-event.ts).
 */

import type { FromNode } from '../../../core/control/index.ts';

/** Notifications to the thread that controls the cluster are batched, at most one per this interval. */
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

  /** Reports the node's next timeout if it has moved. Call after each batch of inputs while time is stopped. */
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
