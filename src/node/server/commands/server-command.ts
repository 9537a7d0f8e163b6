/**
 * The type of a command of the connection or of the node itself, which never goes through the log.
 */

import type { ByteString, Reply } from '../../../core/base/index.js';
import type {
  AccessFacts,
  CommandSpec,
  KeyPositions,
  SessionSerial,
  Usage,
} from '../../../core/kv/index.js';
import type { Connection } from '../client/connection.js';
import type { PendingCommand } from '../client/pending-command.js';
import type { NodeContext } from '../node-context.js';

export interface ServerCommand extends AccessFacts {
  /** The name in lower case. */
  readonly name: string;
  /** The number of words including the name; a negative number means "at least", as in Redis. */
  readonly arity: number;
  readonly group:
    | 'connection'
    | 'generic'
    | 'server'
    | 'raft'
    | 'transactions'
    | 'cluster'
    | 'sentinel'
    | 'pubsub';
  /** The version of Redis that had it first. Redis lacks the commands without one. */
  readonly since?: string;
  readonly summary: string;
  /** Needed for a command that Redis lacks. */
  readonly usage?: Usage;
  /** What HELP shows, a line each, for a command with subcommands. */
  readonly help?: readonly string[];
  /** True when the command can be used before AUTH. */
  readonly isAllowedBeforeAuth?: boolean;
  /** True when a subscribed RESP2 client may send it, although its reply could be mistaken for a message. */
  readonly isAllowedWhileSubscribed?: boolean;
  /** True when it may follow a refused MULTI, because it ends the transaction or authenticates the client. */
  readonly isAllowedAfterRefusedMulti?: boolean;
  /** Returns whether it reports or saves the node's current state. It then waits for the client's earlier commands. */
  readonly readsState?: (args: readonly ByteString[]) => boolean;
  readonly keys?: KeyPositions;
  /**
   * What happens between MULTI and EXEC: the command `runs` at once, or is `queued` and answers at
   * once when EXEC runs it. Without this field it is refused, and so is the transaction: it answers
   * later, or takes long with many clients or keys.
   */
  readonly inTransaction?: 'runs' | 'queued';
  /** Returns an error reply for an unknown subcommand, or a wrong number of its arguments. */
  readonly checkSubcommand?: (args: readonly ByteString[]) => Reply | null;
  /**
   * Returns an error reply when the arguments are refused whenever it runs; null when they may be
   * valid. A transaction that holds such a command runs nothing.
   */
  readonly check?: (args: readonly ByteString[]) => Reply | null;
  /** Returns the reply, or null when the command has reserved a place for a later reply. */
  readonly run: (context: CommandContext, args: readonly ByteString[]) => Reply | null;
}

export interface CommandContext {
  readonly connection: Connection;
  readonly node: NodeContext;
  /** The session and serial of this command (6.3); null without one. */
  readonly session: SessionSerial | null;
  /** Submits a command of the state machine, for which the connection awaits the outcome. */
  readonly submit: (command: PendingCommand) => void;
  /** True when EXEC runs the command, which must then answer at once. */
  readonly isInExec?: boolean;
}

/** A command of the node with the `kind` and `keys` by which ACL rules check it. */
export type NodeCommand = Omit<ServerCommand, 'keys'> & {
  readonly kind: null;
  readonly keys: KeyPositions | null;
};

/** All commands, of the state machine and of the node. */
export interface CommandTable {
  /** Finds a command by its name, in upper or lower case. */
  find(name: string): CommandSpec | NodeCommand | undefined;
  /** Returns the commands for clients, without the internal ones that only nodes send. */
  listed(): readonly (CommandSpec | NodeCommand)[];
}
