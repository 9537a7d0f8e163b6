/**
 * The answers to WATCH, EXEC, and the reads between them, which all need the state machine. What they are about
 * is gathered in transaction-queue.ts.
 */

import {
  assertPresent,
  type ByteString,
  nullArrayReply,
  okReply,
  type Reply,
} from '../../../core/base/index.js';
import {
  type Command,
  findCommand,
  joinCommands,
  mayWait,
  type SessionSerial,
  transactionWordsMax,
  type WatchedKey,
} from '../../../core/kv/index.js';
import { type CommandOrigin, PendingCommand } from './pending-command.js';
import type { TransactionQueue, Watch } from './transaction-queue.js';

const fingerprint = assertPresent(findCommand('fingerprint'), 'no command reads fingerprints');

/** The answer to EXEC. An error means that no command happened, or that this is uncertain. */
export class PendingExec extends PendingCommand {
  readonly #queue: TransactionQueue;

  constructor(
    queue: TransactionQueue,
    watched: readonly WatchedKey[],
    origin: CommandOrigin,
    session: SessionSerial | null,
  ) {
    super(joinCommands({ watched, commands: queue.commands }), origin, queue.session ?? session);
    this.#queue = queue;
  }

  override get name(): string {
    return 'exec';
  }

  override get parts(): readonly Command[] {
    return this.#queue.commands;
  }

  /** What follows runs on the database that the transaction selects, if it runs. */
  override get holdsNext(): boolean {
    return this.#queue.hasSelected;
  }

  override resolve(reply: Reply): void {
    if (reply.type === 'array') super.resolve(this.#queue.answer(reply.items));
    else super.resolve(reply.type === 'null' ? nullArrayReply : reply);
  }
}

/** How many WATCHes a read between WATCH and EXEC looks after, since it reads all their keys again. */
const questionsMax = 16;

/**
 * The answer to a read between WATCH and EXEC. A string has no version, so it looks untouched to EXEC when it has its
 * old value again, though the client may have read another one between. So the read also tells whether the watched
 * keys were as at WATCH when it ran.
 */
class PendingWatchedRead extends PendingCommand {
  readonly #read: Command;
  readonly #watch: Watch;

  constructor(read: Command, origin: CommandOrigin, session: SessionSerial | null) {
    const { watch } = origin.client;
    const commands = [...watch.questions, read];
    super(joinCommands({ watched: [], commands }), origin, session);
    this.#read = read;
    this.#watch = watch;
  }

  override get name(): string {
    return this.#read.spec.name;
  }

  override resolve(reply: Reply): void {
    if (reply.type !== 'array') {
      super.resolve(reply);
      return;
    }
    const found = reply.items.slice(0, -1).flatMap((answer) => fingerprintsIn(answer) ?? [null]);
    const { keys } = this.#watch;
    if (found.some((text, at) => text !== keys[at]?.fingerprint)) this.#watch.isChanged = true;
    super.resolve(reply.items.at(-1) as Reply);
  }
}

/** Returns what will answer a command that runs alone. */
export function pendingAlone(
  command: Command,
  origin: CommandOrigin,
  session: SessionSerial | null,
): PendingCommand {
  const { questions } = origin.client.watch;
  const Pending = mayTell(questions, command) ? PendingWatchedRead : PendingCommand;
  return new Pending(command, origin, session);
}

/** Returns whether a command can also tell how the watched keys are. Most clients watch none. */
function mayTell(questions: readonly Command[], { spec, args }: Command): boolean {
  if (questions.length === 0 || questions.length > questionsMax) return false;
  if (spec.kind !== 'read' || mayWait({ spec, args })) return false;
  // Each command of a transaction has words of its own: its name, their number, and a database.
  const words = questions.reduce(
    (sum, question) => sum + question.args.length + 5,
    args.length + 5,
  );
  return words <= transactionWordsMax;
}

/** Returns null when the keys are too large by now. */
function fingerprintsIn(answer: Reply): ByteString[] | null {
  if (answer.type !== 'array') return null;
  return answer.items.map((item) => (item.type === 'bulk' ? item.bytes : ''));
}

/** The answer to WATCH, which reads how the keys are now. */
export class PendingWatch extends PendingCommand {
  readonly #keys: readonly ByteString[];
  readonly #watch: Watch;

  constructor(keys: readonly ByteString[], database: number, origin: CommandOrigin) {
    super({ spec: fingerprint, args: keys, database }, origin, null);
    this.#keys = keys;
    this.#watch = origin.client.watch;
    this.#watch.questions.push(this.command);
  }

  override get name(): string {
    return 'watch';
  }

  override resolve(reply: Reply): void {
    const fingerprints = fingerprintsIn(reply);
    if (!fingerprints) {
      this.#watch.isRefused = true;
      super.resolve(reply);
      return;
    }
    this.#keys.forEach((key, at) => {
      this.#watch.keys.push({ key, fingerprint: fingerprints[at] ?? '' });
    });
    super.resolve(okReply);
  }
}
