/**
 * Tracks the unanswered commands of an ioredis client, so that they can be resent in order on its next connection.
 * ioredis alone lets later commands overtake a refused one, aborts a pipeline that was answered in part, and forgets a
 * WATCH.
 */

import type { Socket } from 'node:net';
import type { Redis } from 'ioredis';
import { noLeaderText, notLeaderText, readonlyText } from '../../core/control/index.ts';
import type { Outcome, ReplyLoss, ReportHit, Verdict } from '../../engines/cluster/index.ts';
import { keepAlive } from './open-clusters.ts';

export type Command = Parameters<Redis['sendCommand']>[0];

/** An item of ioredis's queues: a command, and the database that it was sent to. */
export interface QueuedCommand {
  readonly command: Command;
  readonly select: number;
}

/** The errors with which a node that does not lead refuses a command, in each `follower` mode and on Redis. */
const refusal = new RegExp(`^(${notLeaderText}|MOVED \\d|${noLeaderText}|${readonlyText})`);
const refusedTransaction = new RegExp(`^EXECABORT .*${readonlyText}`);
const endOfWatch = /^(exec|discard|unwatch|reset)$/;

export class UnansweredCommands {
  readonly #stream: () => Socket;
  readonly #replyLoss: ReplyLoss | null;
  #lossWatch: ReturnType<ReplyLoss['watchConnection']> | undefined;
  /** The commands in flight that may lose their reply. */
  readonly #verdicts = new Map<Command, Verdict>();
  /** Set once this connection has lost a reply. */
  #reportHit: ReportHit | null = null;
  readonly #unsettled = new Set<Command>();
  /** What was written to this connection and has no answer yet, oldest first. */
  readonly #inFlight = new Map<Command, QueuedCommand>();
  /** The answered commands that the next ones depend on: a RAFT SESSION, or a MULTI and what it has queued. */
  #prefix: QueuedCommand[] = [];
  #isInTransaction = false;
  #isRefused = false;
  #isWatching = false;
  #isWatchLost = false;
  #release = () => {};

  /** `stream` returns the current connection, which is closed after a refusal or a lost reply. */
  constructor(stream: () => Socket, replyLoss: ReplyLoss | null) {
    this.#stream = stream;
    this.#replyLoss = replyLoss;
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
    command.resolve = (result) => {
      this.#judge(command, result);
      if (this.#settle(command)) resolve(result);
    };
    command.reject = (error) => {
      this.#verdicts.delete(command);
      if (this.#inFlight.has(command) && !this.#reportHit && isRefusal(error)) {
        this.#isRefused = true;
        this.#stream().destroy();
      }
      if (this.#settle(command)) reject(error);
    };
  }

  forget(command: Command): void {
    if (this.#unsettled.delete(command) && this.#unsettled.size === 0) this.#release();
  }

  /** True after a refusal or a lost reply: all that is in flight will be resent, whatever its answer. */
  get isResending(): boolean {
    return this.#isRefused || this.#reportHit !== null;
  }

  /** Call this for a command that got an error, and that ioredis has rejected or will resend. */
  leaveToIoredis(command: Command): void {
    this.#inFlight.delete(command);
    this.#verdicts.delete(command);
  }

  /** Call this just before a command is written to the connection. */
  write(queued: QueuedCommand): void {
    const name = nameOf(queued.command);
    this.#inFlight.set(queued.command, queued);
    if (this.#isWatchLost && name === 'exec') abortTransaction(queued.command);
    if (endOfWatch.test(name)) this.#isWatchLost = false;
  }

  /** Call this just after a command was written to the connection. */
  watchForLoss(command: Command): void {
    this.#lossWatch ??= this.#replyLoss?.watchConnection();
    const name = nameOf(command);
    const keys = () => (command as unknown as { getKeys(): unknown[] }).getKeys().map(String);
    const verdict = this.#lossWatch?.({ name, args: () => command.args.map(String), keys });
    if (verdict) this.#verdicts.set(command, verdict);
  }

  /** Loses the reply if a fault is aimed at its command. */
  #judge(command: Command, result: unknown): void {
    const verdict = this.#verdicts.get(command);
    this.#verdicts.delete(command);
    if (!verdict || this.isResending) return;
    this.#reportHit = verdict(() => outcomeOf(result));
    // After a half-close, the leader runs all that it has received before it closes the connection.
    if (this.#reportHit) this.#stream().end();
  }

  /** Call this when the connection has closed. Returns what the next one must send first. */
  takeForResend(): QueuedCommand[] {
    const commands = [...this.#prefix, ...this.#inFlight.values()];
    const mayHaveRun = !this.#isRefused;
    this.#reportHit?.();
    this.#reportHit = null;
    this.#lossWatch = undefined;
    this.#verdicts.clear();
    this.#inFlight.clear();
    this.#prefix = [];
    this.#isInTransaction = false;
    this.#isRefused = false;
    this.#isWatchLost = this.#isWatching;
    const end = commands.find(({ command }) => endOfWatch.test(nameOf(command)))?.command;
    // This EXEC cannot run again without its WATCH, and null would claim that it has not run.
    if (this.#isWatching && mayHaveRun && end && nameOf(end) === 'exec')
      end.reject(
        new Error('UNCERTAIN the connection closed: the transaction may or may not happen'),
      );
    return commands;
  }

  /** Returns false for a refusal or a lost reply and for every answer after it, because those commands will be resent. */
  #settle(command: Command): boolean {
    const queued = this.#inFlight.get(command);
    if (queued && this.isResending) return false;
    if (queued) this.#noteAnswer(queued);
    this.#inFlight.delete(command);
    this.forget(command);
    return true;
  }

  #noteAnswer(queued: QueuedCommand): void {
    const name = nameOf(queued.command);
    if (/^(multi|exec|discard|reset)$/.test(name)) this.#isInTransaction = name === 'multi';
    if (name === 'watch' || endOfWatch.test(name)) this.#isWatching = name === 'watch';
    const isSession = name === 'raft' && /^session$/i.test(String(queued.command.args[0]));
    if (this.#isInTransaction || isSession) this.#prefix.push(queued);
    else this.#prefix = [];
  }
}

export function isRefusal({ message }: Error): boolean {
  return refusal.test(message) || refusedTransaction.test(message);
}

/**
 * The option `reconnectOnError` for a plain ioredis client: it sends a refused command again on a new connection. It
 * leaves an EXECABORT alone, because ioredis would resend the EXEC without its transaction.
 */
export function resendIfRefused({ message }: Error): 2 | false {
  return refusal.test(message) && 2;
}

function outcomeOf(result: unknown): Outcome {
  if (Array.isArray(result)) return result.map(outcomeOf);
  if (result === null) return 'null';
  if (result === 0) return 'zero';
  return (result as Error).name === 'ReplyError' ? 'error' : 'value';
}

export function nameOf(command: Command): string {
  return command.name.toLowerCase();
}

/** Makes an EXEC discard its transaction and resolve with null, as if a watched key had changed. */
function abortTransaction(exec: Command): void {
  const { resolve } = exec;
  exec.toWritable = () => '*1\r\n$7\r\nDISCARD\r\n';
  exec.resolve = () => resolve(null);
}
