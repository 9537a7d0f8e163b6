/**
 * Tracks the unanswered commands of an ioredis client, and decides which of them its next connection sends again.
 * ioredis alone repeats a write that has run, lets later commands overtake a refused one, aborts a pipeline that was
 * answered in part, and forgets a WATCH.
 */

import type { Socket } from 'node:net';
import { noLeaderText, notLeaderText, readonlyText } from '../../core/control/index.ts';
import { type Command, type Effect, effectOf, isCall, nameOf } from './command-effects.ts';
import { leave } from './leader-connector.ts';
import { keepAlive } from './open-clusters.ts';
import type { Tag, WriteSessions } from './write-sessions.ts';

/** An item of ioredis's queues: a command, and the database that it was sent to. */
export interface QueuedCommand {
  readonly command: Command;
  readonly select: number;
}

/** What takes effect as a whole or not at all: one command, or those from MULTI to EXEC. */
interface Operation {
  readonly commands: Command[];
  readonly isTransaction: boolean;
  effect: Effect;
  tag: Tag | null;
  /** True if an earlier connection has sent it, and closed without an answer. */
  mayHaveRun: boolean;
  /** The command whose answer is the outcome. Null while a transaction is open. */
  last: Command | null;
  /** True if this connection's answer says that it has not run. */
  isRefused: boolean;
}

interface Written extends QueuedCommand {
  readonly operation: Operation;
  /** Passes on an answer that was held back, because the command might have been resent. */
  deliver?: () => void;
}

/** The errors with which a node that does not lead refuses a command, in each `follower` mode and on Redis. */
const refusal = new RegExp(
  `^(${notLeaderText}|MOVED \\d|${noLeaderText}|${readonlyText}|UNBLOCKED force)`,
);
const refusedTransaction = new RegExp(`^EXECABORT .*${readonlyText}`);
/** The errors of a write that has not run because of its session, and can run without it. */
const refusedTag = /^ERR (RAFT SESSION was refused|the session is unknown)/;
/** The errors of a resent write that are not the saved reply of its first run. */
const noSavedReply =
  /^(OOM|BUSY|LOADING|NOPERM|NOAUTH|EXECABORT|ERR (RAFT SESSION was|MULTI was|the session|stale session|another user has|the command ran))/;
const endOfTransaction = /^(exec|discard|reset)$/;
const endOfWatch = /^(exec|discard|unwatch|reset)$/;

export class UnansweredCommands {
  readonly #stream: () => Socket;
  readonly #sessions: WriteSessions;
  readonly #unsettled = new Set<Command>();
  /** The commands of this connection whose operation has no outcome yet, oldest first. */
  readonly #inFlight = new Map<Command, Written>();
  /** The operations that wait to be resent, by their first and last command. */
  readonly #resent = new WeakMap<Command, Operation>();
  /** The EXECs that are sent as DISCARD. */
  readonly #discarded = new WeakSet<Command>();
  #transaction: Operation | null = null;
  /** True after a refusal. The connection then only reads the remaining answers. */
  #isLeaving = false;
  /** True if that refusal came from a node that does not lead. */
  #hasNoLeader = false;
  /** True if the node refuses every write that follows one that it has refused. Null until that is known. */
  #isOrderKept: boolean | null = null;
  #isWatching = false;
  #isWatchLost = false;
  #release = () => {};

  /** `stream` returns the current connection, which is closed after a refusal. */
  constructor(stream: () => Socket, sessions: WriteSessions) {
    this.#stream = stream;
    this.#sessions = sessions;
  }

  /**
   * Keeps the process alive until the command is settled. Wraps its resolve and reject rather than chaining on its
   * promise, because a derived promise would cause an unhandled rejection.
   */
  add(command: Command): void {
    if (this.#unsettled.has(command)) return;
    if (this.#unsettled.size === 0) this.#release = keepAlive();
    this.#unsettled.add(command);
    const { resolve, reject } = command;
    command.resolve = (result) => this.#settle(command, () => resolve(result));
    command.reject = (error) => {
      const operation = this.#inFlight.get(command)?.operation;
      if (operation) this.#noteError(operation, error);
      const isUncertain =
        operation?.mayHaveRun && operation.last === command && noSavedReply.test(error.message);
      const reason = `the connection closed, and a retry got "${error.message}"`;
      this.#settle(command, () => reject(isUncertain ? uncertain(reason) : error));
    };
  }

  forget(command: Command): void {
    if (this.#unsettled.delete(command) && this.#unsettled.size === 0) this.#release();
  }

  /** Call this once the node has promised to refuse every write that follows a refused one. */
  noteOrderIsKept(): void {
    this.#isOrderKept ??= true;
  }

  /** True if ioredis may resend a command after this error: it is not resent here, and its outcome is known. */
  mayLeaveToIoredis(command: Command, error: Error): boolean {
    const operation = this.#inFlight.get(command)?.operation;
    // The errors of a handshake are ioredis's own business, unlike those of the library's commands.
    if (!operation) return this.#unsettled.has(command) && !isRefusal(error);
    if (this.#isLeaving || operation.isTransaction || operation.tag?.isUsers) return false;
    if (operation.mayHaveRun && noSavedReply.test(error.message)) return false;
    return !(
      isRefusal(error) ||
      refusedTag.test(error.message) ||
      /^UNCERTAIN/.test(error.message)
    );
  }

  /** Call this for a command that got an error, and that ioredis has rejected or will resend. */
  leaveToIoredis(command: Command): void {
    this.#sessions.release(this.#inFlight.get(command)?.operation.tag ?? null);
    this.#inFlight.delete(command);
  }

  /** Call this just before a command is written to the connection. Returns the session tag that must precede it. */
  write({ command, select }: QueuedCommand): Tag | null {
    const name = nameOf(command);
    const operation = this.#transaction ?? this.#begin(command);
    operation.commands.push(command);
    this.#inFlight.set(command, { command, select, operation });
    if (operation.isTransaction && operation.effect !== 'unlogged') {
      const effect = effectOf(command);
      if (effect !== 'none') operation.effect = effect;
    }
    if (!operation.isTransaction || endOfTransaction.test(name)) operation.last = command;
    this.#transaction = operation.last ? null : operation;
    if (this.#isWatchLost && name === 'exec') this.#discard(command);
    if (operation.last && endOfWatch.test(name)) this.#isWatchLost = false;
    if (name === 'reset' || isCall(command, 'raft', /^follower$/i)) this.#isOrderKept = false;
    this.#sessions.noteWritten(command);
    return operation.commands.length === 1 ? operation.tag : null;
  }

  /**
   * Call this when the connection has closed. Returns what the next one must send first, and rejects the writes that
   * must not be sent again. Unless it `isResending`, it returns them all, for the caller to reject.
   */
  takeForResend(isResending: boolean): QueuedCommand[] {
    const written = [...this.#inFlight.values()];
    this.#inFlight.clear();
    const dropped = new Set<Operation>();
    let isWatching = this.#isWatching;
    for (const operation of new Set(written.map((each) => each.operation))) {
      const { commands, last } = operation;
      operation.mayHaveRun ||= this.#mayHaveRunHere(operation);
      this.#resent.set(commands[0] as Command, operation);
      if (!last) continue;
      this.#resent.set(last, operation);
      if (isResending && !mayResend(operation, isWatching)) {
        this.#giveUp(operation, last);
        if (!operation.isTransaction) dropped.add(operation);
      }
      isWatching &&= !endOfWatch.test(nameOf(last));
    }
    this.#transaction = null;
    this.#isLeaving = false;
    this.#hasNoLeader = false;
    this.#isOrderKept = null;
    this.#isWatchLost = this.#isWatching;
    const resent = written.filter(({ operation }) => !dropped.has(operation));
    this.#sessions.noteClose(resent.map(({ command }) => command));
    return resent.map(({ command, select }) => ({ command, select }));
  }

  #giveUp(operation: Operation, last: Command): void {
    last.reject(uncertain('the connection closed'));
    // A transaction is still sent, so that its other commands get their answers, and its WATCH ends.
    if (operation.isTransaction) this.#discard(last);
    operation.tag = null;
    operation.mayHaveRun = false;
  }

  #begin(command: Command): Operation {
    const isTransaction = nameOf(command) === 'multi';
    const effect = effectOf(command);
    const before = this.#resent.get(command);
    this.#resent.delete(command);
    const needsTag = isTransaction || effect === 'logged';
    // A resent RAFT SESSION of the user must not be left over for a later write.
    const isKept = before?.tag && !(before.tag.isUsers && this.#sessions.hasUsersTag);
    return {
      commands: [],
      isTransaction,
      effect,
      tag: isKept ? before.tag : needsTag ? this.#sessions.take() : null,
      mayHaveRun: before?.mayHaveRun ?? false,
      last: null,
      isRefused: false,
    };
  }

  #mayHaveRunHere({ effect, last, isRefused, isTransaction }: Operation): boolean {
    if (effect === 'none' || !last || isRefused || this.#discarded.has(last)) return false;
    if (isTransaction && nameOf(last) !== 'exec') return false;
    return effect === 'unlogged' || !(this.#hasNoLeader && this.#isOrderKept);
  }

  #noteError(operation: Operation, error: Error): void {
    const { tag, mayHaveRun } = operation;
    if (isRefusal(error)) {
      this.#hasNoLeader = true;
    } else if (tag && !tag.isUsers && !mayHaveRun && refusedTag.test(error.message)) {
      this.#sessions.abandon(tag);
      operation.tag = null;
    } else return;
    operation.isRefused = true;
    this.#isLeaving = true;
    leave(this.#stream());
  }

  /** After a refusal, holds back every answer but that of a write that has run, because the others will be resent. */
  #settle(command: Command, deliver: () => void): void {
    const written = this.#inFlight.get(command);
    if (!written) {
      // Its tag stays with it, because ioredis still sends a queued command that has timed out.
      const resent = this.#resent.get(command);
      if (resent?.last === command) this.#sessions.release(resent.tag);
      this.forget(command);
      deliver();
      return;
    }
    const { operation } = written;
    const isOutcome = operation.last === command;
    if (this.#isLeaving && (!isOutcome || operation.isRefused || operation.effect === 'none')) {
      written.deliver = deliver;
      return;
    }
    if (isOutcome) this.#finish(operation, nameOf(command));
    this.forget(command);
    deliver();
  }

  #finish({ commands, tag }: Operation, lastName: string): void {
    if (lastName === 'watch' || endOfWatch.test(lastName)) this.#isWatching = lastName === 'watch';
    this.#sessions.release(tag);
    for (const command of commands) {
      const deliver = this.#inFlight.get(command)?.deliver;
      this.#inFlight.delete(command);
      if (!deliver) continue;
      this.forget(command);
      deliver();
    }
  }

  /** Makes an EXEC discard its transaction and resolve with null, as if a watched key had changed. */
  #discard(exec: Command): void {
    const { resolve } = exec;
    this.#discarded.add(exec);
    exec.toWritable = () => '*1\r\n$7\r\nDISCARD\r\n';
    exec.resolve = () => resolve(null);
  }
}

function mayResend(operation: Operation, isWatching: boolean): boolean {
  const { mayHaveRun, isTransaction, tag, effect } = operation;
  if (!mayHaveRun) return true;
  // An EXEC cannot run again without its WATCH, and null would claim that it has not run.
  return tag !== null && effect === 'logged' && !(isTransaction && isWatching);
}

function isRefusal({ message }: Error): boolean {
  return refusal.test(message) || refusedTransaction.test(message);
}

export function isReplyError({ name }: Error): boolean {
  return name === 'ReplyError';
}

/**
 * The option `reconnectOnError` for a plain ioredis client: it sends a refused command again on a new connection. It
 * leaves an EXECABORT alone, because ioredis would resend the EXEC without its transaction.
 */
export function resendIfRefused({ message }: Error): 2 | false {
  return refusal.test(message) && 2;
}

function uncertain(reason: string): Error {
  return new Error(`UNCERTAIN ${reason}: the write may or may not happen`);
}
