/**
 * Holds the clients whose requests depend on ACL changes that the node has not confirmed. That usually takes one heartbeat,
 * and an error would make many clients give up. Without a leader it may take forever, so the wait is limited.
 */

import type { RequestOrigin } from '../node-request.js';

/** How long one client is held. Its later requests are not held again, or a pipeline would wait once for each. */
const confirmationWaitMsMax = 3000;

export class ConfirmationWait {
  /** At most one for each connection or HTTP request. */
  readonly #timers = new Map<RequestOrigin, NodeJS.Timeout>();
  #overdue = new WeakSet<RequestOrigin>();

  /** Calls `client.proceed` when its wait ends. Returns false instead if it has ended already. */
  add(client: RequestOrigin): boolean {
    if (this.#overdue.has(client)) return false;
    const giveUp = () => {
      this.#overdue.add(client);
      this.#timers.delete(client);
      client.proceed();
    };
    if (!this.#timers.has(client))
      this.#timers.set(client, setTimeout(giveUp, confirmationWaitMsMax).unref());
    return true;
  }

  /** Call when the users have been confirmed. */
  release(): void {
    const waiting = [...this.#timers];
    this.#timers.clear();
    this.#overdue = new WeakSet();
    for (const [client, timer] of waiting) {
      clearTimeout(timer);
      client.proceed();
    }
  }
}
