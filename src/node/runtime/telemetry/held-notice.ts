/**
 * While time is stopped, tells the thread that controls the cluster that a new message is waiting at this node, or that
 * its next timer has changed. That thread then requests the details (force-event.ts).
 */

import type { FromNode } from '../../../core/control/index.js';

/** New pending messages and timer changes within this interval are reported to the cluster in one notification. */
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

  /** Notifies the cluster if this node's next timeout moved. While time is stopped, call after each batch of inputs. */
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
