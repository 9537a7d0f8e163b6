/**
 * The sessions with which a node sends the writes of its clients to leaders, so that one that was sent
 * twice runs once (6.3). They are like those that clients open with RAFT SESSION.
 */

import { randomUUID } from 'node:crypto';
import { forwardedSessionPrefix } from '../../../core/control/index.js';
import type { SessionSerial } from '../../../core/kv/index.js';

/**
 * How many writes a node may have on their way to the leader. The cluster remembers 10,000 sessions, of
 * which nine nodes leave some to clients.
 */
const sessionsMax = 1000;

export class ForwardingSessions {
  /** Differs between the lives of a node, since their serials begin anew. */
  readonly #prefix = `${forwardedSessionPrefix}${randomUUID()}:`;
  /** The sessions without an open write, each with the serial of its last one. */
  readonly #free: SessionSerial[] = [];
  #count = 0;
  /** The number of open writes, without those that wait. */
  #openCount = 0;

  /**
   * Returns a session for one write; null while too many are open. One that may wait, as BLPOP does, does not
   * count: the cluster remembers nothing of it before it has its reply.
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
   * Must be called when the write will not be sent any more, with what `take` was told. Nothing happens
   * for the session of a client.
   */
  release(session: SessionSerial | null, mayWait = false): void {
    if (!session?.id.startsWith(this.#prefix)) return;
    if (!mayWait) this.#openCount -= 1;
    this.#free.push(session);
  }
}
