/**
 * The commands that a connection has queued for its next EXEC. The command handlers are in
 * commands/transaction-commands.ts; src/core/kv/commands/transaction.ts runs a transaction atomically.
 */

import { arrayReply, type ByteString, errorReply, type Reply } from '../../../core/base/index.ts';
import { type Command, type SessionSerial, transactionWordsMax } from '../../../core/kv/index.ts';

/** The limit on a transaction's total argument size, equal to the largest value size. */
export const transactionBytesMax = 64 * 1024 * 1024;

/** How many non-data commands, such as PING, a transaction may hold. EXEC runs them all without yielding. */
const nodeStepsMax = 64;

const tooLong = errorReply('ERR the transaction is too long; send EXEC sooner');

export const queuedReply: Reply = { type: 'simple', text: 'QUEUED' };

/** A command queued after MULTI. Commands that bypass the state machine, such as PING, are queued as callbacks. */
type Step = { readonly command: Command } | { readonly run: () => Reply };

export class TransactionQueue {
  readonly session: SessionSerial | null;
  public database: number | null;
  /** Returns an already aborted transaction, as a placeholder after a rejected MULTI. */
  static refused(): TransactionQueue {
    const queue = new TransactionQueue(null, null);
    queue.isRefused = true;
    queue.abort();
    return queue;
  }

  /** True when MULTI itself was refused. */
  isRefused = false;
  /** True when a command was refused: then EXEC runs none of them. */
  isAborted = false;
  #steps: Step[] = [];
  #words = 0;
  #nodeSteps = 0;
  #bytes = 0;

  /** True when the transaction contains a SELECT, which also affects the commands after EXEC. */
  hasSelected = false;

  /**
   * `session` deduplicates retries of the whole transaction. `database` is the database for the next queued command, or
   * null after a failed SELECT.
   */
  constructor(session: SessionSerial | null, database: number | null) {
    this.session = session;
    this.database = database;
  }

  get size(): number {
    return this.#steps.length;
  }

  /** The total size of the arguments of all commands queued since MULTI. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Queues a command for EXEC and returns null. If the transaction gets too large, aborts it and returns an error. */
  add(step: Step, args: readonly ByteString[]): Reply | null {
    if (this.isAborted) return null;
    this.#words += args.length + 2;
    this.#bytes += args.reduce((sum, arg) => sum + arg.length, 0);
    if ('run' in step) this.#nodeSteps += 1;
    const isTooLong = this.#words > transactionWordsMax || this.#nodeSteps > nodeStepsMax;
    if (isTooLong || this.#bytes > transactionBytesMax) {
      this.abort();
      return tooLong;
    }
    this.#steps.push(step);
    return null;
  }

  /** Queues a SELECT. At EXEC, `run` switches the client to that database. */
  select(database: number, run: () => Reply): Reply {
    this.database = database;
    this.hasSelected = true;
    return this.add({ run }, []) ?? queuedReply;
  }

  /** Makes EXEC reject the transaction, and frees the queued commands. */
  abort(): void {
    this.isAborted = true;
    this.#steps.length = 0;
    this.#bytes = 0;
  }

  /** Replaces each queued state machine command with the callback's result: a command to run, or a ready reply. */
  prepare(prepare: (command: Command) => Command | Reply): void {
    this.#steps = this.#steps.map((step) => {
      if (!('command' in step)) return step;
      const prepared = prepare(step.command);
      return 'type' in prepared ? { run: () => prepared } : { command: prepared };
    });
  }

  get commands(): readonly Command[] {
    return this.#steps.flatMap((step) => ('command' in step ? [step.command] : []));
  }

  /** Builds EXEC's reply: runs queued commands such as PING, and interleaves the data commands' `replies`. */
  answer(replies: readonly Reply[]): Reply {
    const rest = replies.values();
    return arrayReply(
      this.#steps.map((step) => ('run' in step ? step.run() : (rest.next().value as Reply))),
    );
  }
}
