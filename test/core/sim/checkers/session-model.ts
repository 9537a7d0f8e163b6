/** A simple model of sessions, which checks that each write runs once (6.3). */

import type { Reply } from '../../../../src/core/base/index.ts';
import {
  CommandParts,
  decodeCommand,
  decodePart,
  decodeTime,
  type SessionSerial,
  type StateMachine,
} from '../../../../src/core/kv/index.ts';
import { sessionTtlMs } from '../../../../src/core/kv/machine/sessions.ts';
import { violate } from '../violation.ts';
import { copyOf } from './machine-copy.ts';
import { isSameAnswer, isSameReply, isWaiting, replyText } from './replies.ts';
import { isSameKeyspace } from './state-machine.ts';

/** The latest write of a session. */
interface Latest {
  readonly serial: number;
  readonly reply: Reply;
  readonly usedMs: number;
}

/**
 * Reimplements the rules of src/core/kv/machine/sessions.ts in their simplest form, without memory
 * limits.
 */
export class SessionModel {
  readonly #latest = new Map<string, Latest>();
  /** The highest serial number that has run in each session, which no limit erases. */
  readonly #ran = new Map<string, number>();
  readonly #parts = new CommandParts();
  readonly #countMax: number;

  constructor(countMax: number) {
    this.#countMax = countMax;
  }

  /** Called when a committed entry begins a term. */
  termBegins(): void {
    this.#parts.clear();
  }

  /** Checks a committed command that turned `before` into `after` with this reply. */
  check(data: string, before: StateMachine, after: StateMachine, reply: Reply): void {
    if (decodeTime(data) !== null) return;
    const part = decodePart(data);
    const whole = part ? (this.#parts.take(part)?.join('') ?? null) : data;
    if (whole === null) return;
    const { session, dateMs, ...command } = decodeCommand(whole);
    if (session === null) return;
    const { logTimeMs } = after;
    const { id, serial } = session;
    const alone = copyOf(before, logTimeMs);
    // This entry may upgrade the version of the command rules, so the model runs the command under the version that is
    // active after the entry.
    alone.keyspace.rules = after.keyspace.rules;
    if (dateMs !== undefined) alone.keyspace.dateAheadMs = dateMs - command.logTimeMs;
    const latest = this.#latest.get(id);
    const isKnown = latest !== undefined && logTimeMs - latest.usedMs < sessionTtlMs;
    if (serial <= (this.#ran.get(id) ?? -1)) {
      checkSameStore(id, serial, alone, after);
      checkRetry(session, isKnown ? latest : undefined, reply);
      if (isKnown) this.#use(id, { ...latest, usedMs: logTimeMs });
      return;
    }
    const expected = alone.runWithin(command.usedBytesMax, command);
    checkSameStore(id, serial, alone, after);
    if (!isSameReply(expected, reply)) {
      violate('exactly-once', `${id} ${serial} gets the wrong answer, ${replyText(reply)}`);
    }
    // A blocking command that found nothing has changed nothing, and must run again when it is
    // resent.
    if (isWaiting(reply)) return;
    this.#ran.set(id, serial);
    this.#use(id, { serial, reply, usedMs: logTimeMs });
  }

  /** Forgets the least recently used session when there are too many. */
  #use(id: string, latest: Latest): void {
    this.#latest.delete(id);
    this.#latest.set(id, latest);
    const [oldest] = this.#latest.keys();
    if (this.#latest.size > this.#countMax && oldest !== undefined) this.#latest.delete(oldest);
  }
}

/** A retry gets the first reply while the session remembers it, and an error after that. */
function checkRetry({ id, serial }: SessionSerial, latest: Latest | undefined, reply: Reply): void {
  const isRight =
    serial === latest?.serial ? isSameAnswer(reply, latest.reply) : reply.type === 'error';
  if (!isRight)
    violate('exactly-once', `${id} ${serial} gets the wrong answer, ${replyText(reply)}`);
}

function checkSameStore(id: string, serial: number, a: StateMachine, b: StateMachine): void {
  if (isSameKeyspace(a.keyspace, b.keyspace)) return;
  violate('exactly-once', `${id} ${serial} did not run exactly once`);
}
