/**
 * A pool of client sessions (dissertation 6.3) for the writes that a node forwards to the leader, so that a resent
 * write is applied only once. They work like the sessions that clients open with RAFT SESSION.
 */

import { randomUUID } from 'node:crypto';
import { forwardedSessionPrefix, type SessionSerial } from '../../../core/kv/index.ts';

/**
 * The most forwarded writes in flight per node. Each needs a client session, and a cluster keeps at most 10,000, which
 * leaves 1,000 for clients in a cluster of nine nodes.
 */
const sessionsMax = 1000;

export class ForwardingSessions {
  /** The prefix of session ids. It is new at each start, because the sessions' serial numbers restart at 1. */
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
   * Returns a session to the pool once its write will not be resent. Ignores a session that is not from this pool.
   * `mayWait` marks a blocking command, and must be the value that was passed to `take`.
   */
  release(session: SessionSerial | null, mayWait = false): void {
    if (!session?.id.startsWith(this.#prefix)) return;
    if (!mayWait) this.#openCount -= 1;
    this.#free.push(session);
  }
}
