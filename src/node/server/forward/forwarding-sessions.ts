/**
 * A pool of client sessions (dissertation 6.3) for the writes that a node forwards to the leader, so that a resent
 * write is applied only once. They work like the sessions that clients open with RAFT SESSION.
 */

import { randomUUID } from 'node:crypto';
import { forwardedSessionPrefix } from '../../../core/control/index.js';
import type { SessionSerial } from '../../../core/kv/index.js';

/** The most forwarded writes in flight per node. Nine nodes then use 9,000 of the cluster's 10,000 client sessions. */
const sessionsMax = 1000;

export class ForwardingSessions {
  /** Unique to each start of the node, because serials begin at 1 again after a restart. */
  readonly #prefix = `${forwardedSessionPrefix}${randomUUID()}:`;
  /** The idle sessions, each with the serial of its last write. */
  readonly #free: SessionSerial[] = [];
  #count = 0;
  /** The number of writes in flight, excluding blocking commands. */
  #openCount = 0;

  /**
   * Returns a session for one write, or null while too many are in flight. A blocking command such as BLPOP (`mayWait`)
   * is exempt from the limit, because the cluster stores no session state for it until it has a reply.
   */
  take(mayWait = false): SessionSerial | null {
    if (!mayWait && this.#openCount === sessionsMax) return null;
    if (!mayWait) this.#openCount += 1;
    const free = this.#free.pop();
    if (free) return { id: free.id, serial: free.serial + 1 };
    this.#count += 1;
    return { id: `${this.#prefix}${this.#count}`, serial: 1 };
  }

  /**
   * Frees a pooled session once its write will not be resent; ignores any other. Pass the `mayWait` used to take it.
   */
  release(session: SessionSerial | null, mayWait = false): void {
    if (!session?.id.startsWith(this.#prefix)) return;
    if (!mayWait) this.#openCount -= 1;
    this.#free.push(session);
  }
}
