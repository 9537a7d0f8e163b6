/**
 * What a connection gathers for its next EXEC: the keys since WATCH and the commands since MULTI. The
 * commands themselves are in commands/transaction-commands.ts; src/core/kv/commands/transaction.ts runs them as one.
 */

import { arrayReply, type ByteString, errorReply, type Reply } from '../../../core/base/index.js';
import {
  type Command,
  type SessionSerial,
  transactionWordsMax,
  type WatchedKey,
} from '../../../core/kv/index.js';

/** How many bytes of arguments a transaction may gather, as many as the largest value has. */
export const transactionBytesMax = 64 * 1024 * 1024;

/** How many commands of the node itself a transaction may hold, since they all run in one turn. */
const nodeStepsMax = 64;

const tooLong = errorReply('ERR the transaction is too long; send EXEC sooner');

export const queuedReply: Reply = { type: 'simple', text: 'QUEUED' };

/** A command of the state machine, or one like PING, which this node runs itself. */
type Step = { readonly command: Command } | { readonly run: () => Reply };

/** The keys that a client watches. */
export class Watch {
  /** The reads that ask how the keys are, one for each WATCH. */
  readonly questions: Command[] = [];
  /** The answers to these, in the same order. */
  readonly keys: WatchedKey[] = [];
  /** True when the client has read something while a key was not as it was at WATCH. */
  isChanged = false;
  /** True when a WATCH was refused: then EXEC must not run anything, as if a key had changed. */
  isRefused = false;
}

export class TransactionQueue {
  /** Returns what stands for a transaction whose MULTI was refused. */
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

  /** True when EXEC selects another database for the commands behind it. */
  hasSelected = false;

  /**
   * `session` makes the whole transaction run once. `database` is that of the next command, or null after
   * a refused SELECT.
   */
  constructor(
    readonly session: SessionSerial | null,
    public database: number | null,
  ) {}

  get size(): number {
    return this.#steps.length;
  }

  /** The size of the arguments that were gathered. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Adds a step. Returns null, or the error reply when there are too many. */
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

  /** Adds the selection of a database, which `run` makes that of the client. */
  select(database: number, run: () => Reply): Reply {
    this.database = database;
    this.hasSelected = true;
    return this.add({ run }, []) ?? queuedReply;
  }

  /** Lets EXEC refuse the transaction, and releases what was gathered. */
  abort(): void {
    this.isAborted = true;
    this.#steps.length = 0;
    this.#bytes = 0;
  }

  /** Lets `prepare` change each command of the state machine, or answer it in place of running it. */
  prepare(prepare: (command: Command) => Command | Reply): void {
    this.#steps = this.#steps.map((step) => {
      if (!('command' in step)) return step;
      const prepared = prepare(step.command);
      return 'type' in prepared ? { run: () => prepared } : { command: prepared };
    });
  }

  /** The steps that the state machine runs, in their order. */
  get commands(): readonly Command[] {
    return this.#steps.flatMap((step) => ('command' in step ? [step.command] : []));
  }

  /** Returns the replies of all steps in their order; `replies` are those of the state machine. */
  answer(replies: readonly Reply[]): Reply {
    const rest = replies.values();
    return arrayReply(
      this.#steps.map((step) => ('run' in step ? step.run() : (rest.next().value as Reply))),
    );
  }
}
