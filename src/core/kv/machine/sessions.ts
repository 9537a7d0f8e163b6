/**
 * Client sessions (dissertation 6.3), which make a retried write take effect once. They are part of the replicated
 * state: every node updates them when it applies an entry.
 */

import { assert, type ByteString, errorReply, type Reply } from '../../base/index.ts';
import { copiedSlice } from '../encoding/detached-slice.ts';
import { contentBytes, encodeSessionReply, replyTypeBytes } from '../replies/reply-codec.ts';
import type { RuleSet } from '../rule-sets.ts';
import { ForgottenSessions } from './forgotten-sessions.ts';

/** How long an unused client session is kept, in ms on the replicated clock. */
export const sessionTtlMs = 60 * 60 * 1000;
/** When there are more sessions than this, the least recently used one is forgotten. */
export const sessionsMax = 10_000;
export const sessionIdBytesMax = 256;
/** The largest reply that a session caches for retries. With `sessionsMax` sessions, that is at most 80 MiB. */
export const keptReplyBytesMax = 8 * 1024;

/** The id prefix of sessions that a node opens to forward writes. Such ids are internal and mean nothing to users. */
export const forwardedSessionPrefix = 'forwarded:';
/** The id prefix of the sessions that the library's `client()` opens. They are hidden from users too. */
export const librarySessionPrefix = 'library:';

const forgottenReply = errorReply(
  'ERR the session has expired, so the reply to this serial is lost; the command did not run again',
);
const unknownSessionReply = errorReply(
  'ERR the session is unknown, and may have expired; the command did not run now, so begin a new session with serial 1',
);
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
 * The reply is kept for sessionTtlMs after the session's last use, and while fewer than `countMax` other sessions have
 * been used since. After that, a retry gets an error: see `#refusalOf`.
 */
export class Sessions {
  /** Sessions by id, least recently used first. The clock never goes back, so this is also `lastUsedMs` order. */
  readonly #sessions = new Map<ByteString, Session>();
  /** The maximum number of sessions. It affects replies, so it must be the same on all nodes. */
  readonly countMax: number;

  readonly forgotten: ForgottenSessions;
  /** Collects the sessions that expire while `beginUndo` is in force. */
  #expired: Session[] | null = null;

  constructor(countMax = sessionsMax, forgotten = new ForgottenSessions()) {
    this.countMax = countMax;
    this.forgotten = forgotten;
  }

  copy(): Sessions {
    const copy = new Sessions(this.countMax, this.forgotten.copy());
    for (const session of this.values()) copy.recordUse(session);
    return copy;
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

  /** @internal Forgets all sessions without a trace, so that any id and serial begin a new one. */
  clear(): void {
    this.#sessions.clear();
    this.forgotten.clear();
  }

  /** Forgets the sessions that have not been used for sessionTtlMs. */
  expire(logTimeMs: number, rules: RuleSet): void {
    if (this.#sessions.size > 0) this.#expireOldest(logTimeMs, rules);
  }

  #expireOldest(logTimeMs: number, rules: RuleSet): void {
    for (const session of this.#sessions.values()) {
      if (logTimeMs - session.lastUsedMs < sessionTtlMs) return;
      this.#forget(session, rules);
      this.#expired?.push(session);
    }
  }

  #forget({ id, serial }: Session, rules: RuleSet): void {
    this.#sessions.delete(id);
    if (rules.refusesForgottenSessions) this.forgotten.add(id, serial);
  }

  /** Begins an entry that may be rolled back. The returned function ends it, and can bring back the expired sessions. */
  beginUndo(): (outcome: 'keep' | 'undo') => void {
    const expired: Session[] = [];
    const restoreForgotten = this.forgotten.save();
    this.#expired = expired;
    return (outcome) => {
      this.#expired = null;
      if (outcome === 'keep' || expired.length === 0) return;
      restoreForgotten(expired.map(({ id }) => id));
      for (const session of [...expired, ...this.values()]) this.recordUse(session);
    };
  }

  /**
   * Deduplicates a client's command: calls `run` only if the serial number is higher than the session's latest. The
   * same number gets the cached reply, and a lower one gets an error.
   */
  runOnce(session: SessionSerial, logTimeMs: number, run: () => Reply, rules: RuleSet): Reply {
    const { id, serial, owner = 0 } = session;
    const known = this.#sessions.get(id);
    if (known && serial <= known.serial) {
      this.recordUse({ ...known, lastUsedMs: logTimeMs });
      if (serial < known.serial) return staleSerialReply;
      // A reply from before rule set 5 may be anyone's.
      return (known.owner ?? owner) === owner ? known.reply : replyOfOtherUser;
    }
    const forgottenSerial = known ? undefined : this.forgotten.serialOf(id);
    const refusal = known ? null : this.#refusalOf(session, forgottenSerial);
    if (refusal) return refusal;
    const reply = run();
    // A blocked command such as BLPOP has changed nothing. Do not record it, so that its retry runs.
    if (reply.type === 'null' && reply.wait) return reply;
    if (forgottenSerial !== undefined) this.forgotten.delete(id);
    const kept = replyToKeep(reply);
    this.recordUse(
      rules.hasSessionOwners
        ? { id, serial, reply: kept, lastUsedMs: logTimeMs, owner }
        : { id, serial, reply: kept, lastUsedMs: logTimeMs },
    );
    if (this.#sessions.size > this.countMax) this.#evictOldest(rules);
    return reply;
  }

  /**
   * Returns the error for a command without a remembered session, if it may be a retry. Once sessions have vanished
   * without a trace, only serial 1 shows that a session is new. A follower retries only for seconds, and reuses its
   * sessions after any time.
   */
  #refusalOf({ id, serial }: SessionSerial, forgottenSerial: number | undefined): Reply | null {
    if (forgottenSerial !== undefined) return serial <= forgottenSerial ? forgottenReply : null;
    const isNew = this.forgotten.isComplete || serial <= 1 || id.startsWith(forwardedSessionPrefix);
    return isNew ? null : unknownSessionReply;
  }

  /** @internal Returns the session that the rule `hasSessionAliases` puts in the place of `session`. */
  resolveAlias(session: SessionSerial): SessionSerial {
    const { id, owner = 0 } = session;
    if (owner === 0) return session;
    const alias = `${id}\0${owner}`.slice(-sessionIdBytesMax);
    return this.#sessions.get(alias)?.owner === owner ? { ...session, id: alias } : session;
  }

  /** Stores a session as the most recently used one. */
  recordUse(session: Session): void {
    this.#sessions.delete(session.id);
    this.#sessions.set(session.id, session);
  }

  #evictOldest(rules: RuleSet): void {
    const { value } = this.#sessions.values().next();
    assert(value !== undefined, 'there is no session to forget');
    this.#forget(value, rules);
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
