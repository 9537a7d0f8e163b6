/** The pending commands for WATCH and EXEC, which run on the state machine. */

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
  type SessionSerial,
  type WatchedKey,
} from '../../../core/kv/index.ts';
import { type CommandOrigin, PendingCommand } from './pending-command.ts';
import type { TransactionQueue } from './transaction-queue.ts';
import type { Watch } from './watch.ts';

const fingerprint = assertPresent(findCommand('fingerprint'), 'no command reads fingerprints');

/** A pending EXEC. An error reply means either that no command ran or that the outcome is unknown. */
export class PendingExec extends PendingCommand {
  readonly #watched: readonly WatchedKey[];
  readonly #queue: TransactionQueue;

  constructor(
    queue: TransactionQueue,
    watched: readonly WatchedKey[],
    origin: CommandOrigin,
    session: SessionSerial | null,
  ) {
    super(joinCommands({ watched, commands: queue.commands }), origin, queue.session ?? session);
    this.#watched = watched;
    this.#queue = queue;
  }

  override get name(): string {
    return 'exec';
  }

  override get parts(): readonly Command[] {
    return this.#queue.commands;
  }

  override get calls(): readonly Command[] {
    return this.parts;
  }

  override replaceCalls(commands: readonly Command[]): void {
    const rest = commands.values();
    this.#queue.prepare((command) => rest.next().value ?? command);
    this.command = joinCommands({ watched: this.#watched, commands });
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

/** A pending WATCH. It takes the keys' fingerprints, for EXEC to check. */
export class PendingWatch extends PendingCommand {
  readonly #watch: Watch;

  constructor(keys: readonly ByteString[], database: number, origin: CommandOrigin) {
    super({ spec: fingerprint, args: keys, database }, origin, null);
    this.#watch = origin.client.watch;
  }

  override get name(): string {
    return 'watch';
  }

  override resolve(reply: Reply): void {
    if (reply.type !== 'array') {
      this.#watch.isRefused = true;
      super.resolve(reply);
      return;
    }
    reply.items.forEach((item, at) => {
      const key = this.command.args[at] ?? '';
      if (item.type === 'bulk') this.#watch.find(this.database, key)?.begin(item.bytes);
    });
    super.resolve(okReply);
  }
}
