/**
 * Client sessions (dissertation 6.3), which make a retried write take effect once. They are part of the replicated
 * state: every node updates them when it applies an entry.
 */

import { assert, type ByteString, errorReply, type Reply } from '../../base/index.ts';
import { copiedSlice } from '../encoding/detached-slice.ts';
import { contentBytes, encodeSessionReply, replyTypeBytes } from '../replies/reply-codec.ts';

/** How long an unused client session is kept, in ms on the replicated clock. */
export const sessionTtlMs = 60 * 60 * 1000;
/** When there are more sessions than this, the least recently used one is forgotten. */
export const sessionsMax = 10_000;
export const sessionIdBytesMax = 256;
/** The largest reply that a session caches for retries. With `sessionsMax` sessions, that is at most 80 MiB. */
export const keptReplyBytesMax = 8 * 1024;

const staleSerialReply = errorReply('ERR stale session serial');
const replyOfOtherUser = errorReply(
  'ERR another user has already run a command with this session serial, and only that user gets its reply',
);
const replyNotKept = errorReply(
  'ERR the command ran exactly once, but its reply was too long to keep',
);

/** The session ID and serial number that a client attaches to a write, so that a retry is not applied twice. */
export interface SessionSerial {
  /** An id of 1 to sessionIdBytesMax bytes that the client chooses; no other client may have it. */
  readonly id: ByteString;
  /** A whole number that rises with each command; gaps are allowed. */
  readonly serial: number;
  /** The creation number of the ACL user that sent the write. Absent or 0 for the default user. */
  readonly owner?: number;
}

/** The latest command of a session and its reply. It has no `owner` if that command ran before rule set 5. */
export interface Session extends SessionSerial {
  readonly reply: Reply;
  /** When the session was last used, in ms on the replicated clock. */
  readonly lastUsedMs: number;
}

/**
 * Remembers the latest command of each session. A command that is applied a second time gets the
 * first reply and changes nothing. All users share the ids, because a client may retry under another user.
 *
 * This holds while the session is known: for sessionTtlMs after its last use, and while fewer
 * than `countMax` other sessions have been used since. After that, a retry would start a new session
 * and run the command again. A client must therefore stop retrying before its session is forgotten.
 */
export class Sessions {
  /** Sessions by id, least recently used first. The clock never goes back, so this is also `lastUsedMs` order. */
  readonly #sessions = new Map<ByteString, Session>();
  /** The maximum number of sessions. It affects replies, so it must be the same on all nodes. */
  readonly countMax: number;

  constructor(countMax = sessionsMax) {
    this.countMax = countMax;
  }

  get size(): number {
    return this.#sessions.size;
  }

  has(id: ByteString): boolean {
    return this.#sessions.has(id);
  }

  /** Returns the sessions, the least recently used first. */
  values(): IterableIterator<Session> {
    return this.#sessions.values();
  }

  /** Forgets the sessions that have not been used for sessionTtlMs, and adds them to `forgotten`. */
  expire(logTimeMs: number, forgotten?: Session[]): void {
    if (this.#sessions.size > 0) this.#expireOldest(logTimeMs, forgotten);
  }

  #expireOldest(logTimeMs: number, forgotten?: Session[]): void {
    for (const session of this.#sessions.values()) {
      if (logTimeMs - session.lastUsedMs < sessionTtlMs) return;
      this.#sessions.delete(session.id);
      forgotten?.push(session);
    }
  }

  /** Restores the sessions that `expire` removed, when the entry that expired them is rolled back. */
  putBack(forgotten: readonly Session[]): void {
    if (forgotten.length === 0) return;
    for (const session of [...forgotten, ...this.values()]) this.recordUse(session);
  }

  /**
   * Deduplicates a client's command: calls `run` only if the serial number is higher than the session's latest. The
   * same number gets the cached reply, and a lower one gets an error. With `hasOwners`, only the user that
   * ran the command gets the cached reply.
   */
  runOnce(session: SessionSerial, logTimeMs: number, run: () => Reply, hasOwners = false): Reply {
    const { id, serial, owner = 0 } = session;
    const known = this.#sessions.get(id);
    if (known && serial <= known.serial) {
      this.recordUse({ ...known, lastUsedMs: logTimeMs });
      if (serial < known.serial) return staleSerialReply;
      // A reply from before rule set 5 may be anyone's.
      return (known.owner ?? owner) === owner ? known.reply : replyOfOtherUser;
    }
    const reply = run();
    // A blocked command such as BLPOP has changed nothing. Do not record it, so that its retry runs.
    if (reply.type === 'null' && reply.wait) return reply;
    const kept = replyToKeep(reply);
    this.recordUse(
      hasOwners
        ? { id, serial, reply: kept, lastUsedMs: logTimeMs, owner }
        : { id, serial, reply: kept, lastUsedMs: logTimeMs },
    );
    return reply;
  }

  /** @internal Returns the session that the rule `hasSessionAliases` puts in the place of `session`. */
  resolveAlias(session: SessionSerial): SessionSerial {
    const { id, owner = 0 } = session;
    if (owner === 0) return session;
    const alias = `${id}\0${owner}`.slice(-sessionIdBytesMax);
    return this.#sessions.get(alias)?.owner === owner ? { ...session, id: alias } : session;
  }

  /** Stores a session as the most recently used one, and forgets the oldest beyond `countMax`. */
  recordUse(session: Session): void {
    this.#sessions.delete(session.id);
    this.#sessions.set(session.id, session);
    if (this.#sessions.size > this.countMax) this.#evictOldest();
  }

  #evictOldest(): void {
    const { value } = this.#sessions.keys().next();
    assert(value !== undefined, 'there is no session to forget');
    this.#sessions.delete(value);
  }
}

/** Returns the reply to cache in a session. Truncates a long status or error, and replaces other oversized replies. */
export function replyToKeep(reply: Reply): Reply {
  if ('text' in reply && reply.text.length > keptReplyBytesMax)
    return { type: reply.type, text: copiedSlice(reply.text, 0, keptReplyBytesMax) };
  if (!['bulk', 'array', 'map'].includes(reply.type)) return reply;
  // Check the size before encoding, which could exceed V8's string limit, as for an EXEC of ten large values.
  if (contentBytes(reply, keptReplyBytesMax) > keptReplyBytesMax) return replyNotKept;
  const keptBytes = encodeSessionReply(reply).length - replyTypeBytes;
  return keptBytes > keptReplyBytesMax ? replyNotKept : reply;
}
