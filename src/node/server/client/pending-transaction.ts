/**
 * The pending commands for WATCH, EXEC and the reads between them, all of which run on the state machine. The watched
 * keys and queued commands are kept in transaction-queue.ts.
 */

import {
  assertPresent,
  type ByteString,
  nullArrayReply,
  okReply,
  type Reply,
} from '../../../core/base/index.ts';
import {
  type Command,
  findCommand,
  joinCommands,
  mayWait,
  type SessionSerial,
  transactionWordsMax,
  type WatchedKey,
} from '../../../core/kv/index.ts';
import { type CommandOrigin, PendingCommand } from './pending-command.ts';
import type { TransactionQueue, Watch } from './transaction-queue.ts';

const fingerprint = assertPresent(findCommand('fingerprint'), 'no command reads fingerprints');

/** A pending EXEC. An error reply means either that no command ran or that the outcome is unknown. */
export class PendingExec extends PendingCommand {
  readonly watched: readonly WatchedKey[];
  readonly #queue: TransactionQueue;

  constructor(
    queue: TransactionQueue,
    watched: readonly WatchedKey[],
    origin: CommandOrigin,
    session: SessionSerial | null,
  ) {
    super(joinCommands({ watched, commands: queue.commands }), origin, queue.session ?? session);
    this.watched = watched;
    this.#queue = queue;
  }

  override get name(): string {
    return 'exec';
  }

  override get parts(): readonly Command[] {
    return this.#queue.commands;
  }

  /** If the transaction has a SELECT, later commands must wait, because their database depends on the outcome. */
  override get holdsNext(): boolean {
    return this.#queue.hasSelected;
  }

  override resolve(reply: Reply): void {
    if (reply.type === 'array') super.resolve(this.#queue.answer(reply.items));
    else super.resolve(reply.type === 'null' ? nullArrayReply : reply);
  }
}

/** After a client has sent more WATCH commands than this, its reads stop checking the watched keys for changes. */
const fingerprintReadsMax = 16;

/**
 * A read between WATCH and EXEC, which also checks that the watched keys are unchanged. This guards against the ABA
 * problem: strings have no version, so EXEC alone cannot detect a value that changed, was read, and changed back.
 */
class PendingWatchedRead extends PendingCommand {
  readonly #read: Command;
  readonly #watch: Watch;

  constructor(read: Command, origin: CommandOrigin, session: SessionSerial | null) {
    const { watch } = origin.client;
    const commands = [...watch.fingerprintReads, read];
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

/** Creates the pending command for a request outside MULTI. After WATCH, a read may also check the watched keys. */
export function pendingAlone(
  command: Command,
  origin: CommandOrigin,
  session: SessionSerial | null,
): PendingCommand {
  const { fingerprintReads } = origin.client.watch;
  const Pending = canCheckWatchedKeys(fingerprintReads, command)
    ? PendingWatchedRead
    : PendingCommand;
  return new Pending(command, origin, session);
}

/** Whether a command is a read that can be combined with a check that the client's WATCHed keys are unchanged. */
function canCheckWatchedKeys(
  fingerprintReads: readonly Command[],
  { spec, args }: Command,
): boolean {
  if (fingerprintReads.length === 0 || fingerprintReads.length > fingerprintReadsMax) return false;
  if (spec.kind !== 'read' || mayWait({ spec, args })) return false;
  // The read and the key checks must fit in one transaction. Allow 5 extra words per command, to encode its name,
  // argument count and database.
  const words = fingerprintReads.reduce((sum, read) => sum + read.args.length + 5, args.length + 5);
  return words <= transactionWordsMax;
}

/** Extracts from a reply the key fingerprints that WATCH compares to detect changes. Null if the reply is an error. */
function fingerprintsIn(answer: Reply): ByteString[] | null {
  if (answer.type !== 'array') return null;
  return answer.items.map((item) => (item.type === 'bulk' ? item.bytes : ''));
}

/** A pending WATCH. It records the keys' current fingerprints, for EXEC to compare. */
export class PendingWatch extends PendingCommand {
  readonly #watch: Watch;

  constructor(keys: readonly ByteString[], database: number, origin: CommandOrigin) {
    super({ spec: fingerprint, args: keys, database }, origin, null);
    this.#watch = origin.client.watch;
    this.#watch.fingerprintReads.push(this.command);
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
    this.command.args.forEach((key, at) => {
      this.#watch.keys.push({ key, fingerprint: fingerprints[at] ?? '' });
    });
    super.resolve(okReply);
  }
}
