/**
 * Holds the clients whose requests depend on ACL changes that the node has not confirmed. That usually takes one heartbeat,
 * and an error would make many clients give up. Without a leader it may take forever, so the wait is limited.
 */

import type { RequestOrigin } from '../node-request.ts';

/** How long one client is held. Its later requests are not held again, or a pipeline would wait once for each. */
const confirmationWaitMsMax = 3000;

export class ConfirmationWait {
  /** At most one for each connection or HTTP request. */
  readonly #timers = new Map<RequestOrigin, NodeJS.Timeout>();
  #overdue: WeakSet<RequestOrigin> | null = null;

  /** Calls `client.proceed` when its wait ends. Returns false instead if it has ended already. */
  add(client: RequestOrigin): boolean {
    this.#overdue ??= new WeakSet();
    if (this.#overdue.has(client)) return false;
    const giveUp = () => {
      this.#overdue?.add(client);
      this.#timers.delete(client);
      client.proceed();
    };
    if (!this.#timers.has(client))
      this.#timers.set(client, setTimeout(giveUp, confirmationWaitMsMax).unref());
    return true;
  }

  /** Call while the users are confirmed. */
  release(): void {
    if (!this.#overdue) return;
    const waiting = [...this.#timers];
    this.#timers.clear();
    this.#overdue = null;
    for (const [client, timer] of waiting) {
      clearTimeout(timer);
      client.proceed();
    }
  }
}
