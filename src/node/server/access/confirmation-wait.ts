/**
 * Holds the clients whose requests depend on ACL changes that the node has not confirmed. That usually takes one heartbeat,
 * and an error would make many clients give up. Without a leader it may take forever, so the wait is limited.
 */

import type { RequestOrigin } from '../node-request.js';

/** How long clients are held, counted from the first one. Later clients get their error immediately. */
const confirmationWaitMsMax = 3000;

export class ConfirmationWait {
  readonly #isConfirmed: () => boolean;
  /** At most one for each connection or HTTP request. */
  readonly #waiting = new Set<RequestOrigin>();
  #timer: NodeJS.Timeout | null = null;
  #isOver = false;

  constructor(isConfirmed: () => boolean) {
    this.#isConfirmed = isConfirmed;
  }

  /** Calls `client.proceed` when the wait ends. Returns false instead if it has ended already. */
  add(client: RequestOrigin): boolean {
    if (this.#isOver) return false;
    this.#waiting.add(client);
    this.#timer ??= setTimeout(() => {
      this.#isOver = true;
      this.#release();
    }, confirmationWaitMsMax).unref();
    return true;
  }

  turnEnded(): void {
    if (!this.#timer || !this.#isConfirmed()) return;
    clearTimeout(this.#timer);
    this.#timer = null;
    this.#isOver = false;
    this.#release();
  }

  #release(): void {
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const client of waiting) client.proceed();
  }
}
