/** Types for server commands, which a node handles itself instead of sending them through the log. */

import type { ByteString, Reply } from '../../../core/base/index.ts';
import type {
  AccessFacts,
  CommandSpec,
  KeyPositions,
  SessionSerial,
  Usage,
} from '../../../core/kv/index.ts';
import type { Connection } from '../client/connection.ts';
import type { PendingCommand } from '../client/pending-command.ts';
import type { NodeContext } from '../node-context.ts';

/** The arguments of a command, without its name. */
export type Args = readonly ByteString[];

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
  /** The Redis version that introduced the command. Absent for commands that Redis does not have. */
  readonly since?: string;
  readonly summary: string;
  /** Reference documentation, required for a command that Redis does not have. */
  readonly usage?: Usage;
  /** The lines of the HELP text, for a command with subcommands. */
  readonly help?: readonly string[];
  readonly isAllowedBeforeAuth?: boolean;
  /** True if a subscribed RESP2 client may send the command. Most replies could be mistaken for pub/sub messages. */
  readonly isAllowedWhileSubscribed?: boolean;
  /** After a rejected MULTI, only commands with this flag run: those that end the transaction or authenticate. */
  readonly isAllowedAfterRefusedMulti?: boolean;
  /**
   * Whether this call must wait for the client's earlier commands: because it reports or saves the node's state, or
   * because it changes who may run them.
   */
  readonly readsState?: (args: Args) => boolean;
  readonly keys?: KeyPositions;
  /**
   * How the command behaves inside MULTI: it `runs` immediately, or is `queued` and must reply synchronously at EXEC.
   * Omit this for commands that are asynchronous or may be slow: they are rejected, and abort the transaction.
   */
  readonly inTransaction?: 'runs' | 'queued';
  /** Returns an error reply for an unknown subcommand, or a wrong number of its arguments. */
  readonly checkSubcommand?: (args: Args) => Reply | null;
  /** Validates the arguments when the command is queued in MULTI. An error reply aborts the transaction. */
  readonly check?: (args: Args) => Reply | null;
  /** Runs the command. Returns its reply, or null if it has reserved a place in the reply queue to fill later. */
  readonly run: (context: CommandContext, args: Args) => Reply | null;
}

export interface CommandContext {
  readonly connection: Connection;
  readonly node: NodeContext;
  /** The client session id and serial number that deduplicate retries of this command (dissertation 6.3), if any. */
  readonly session: SessionSerial | null;
  /** Submits a command to the replicated state machine. Its place in the reply queue must already be reserved. */
  readonly submit: (command: PendingCommand) => void;
  /** True when the command runs inside EXEC, where it must reply synchronously. */
  readonly isInExec?: boolean;
}

/** A command that the node handles outside the Raft log, such as INFO, with the fields that ACL checks need. */
export type NodeCommand = Omit<ServerCommand, 'keys'> & {
  readonly kind: null;
  readonly keys: KeyPositions | null;
};

/** All commands: those that the state machine runs, such as SET, and those that the server handles, such as INFO. */
export interface CommandTable {
  /** Finds a command by its name, in upper or lower case. */
  find(name: string): CommandSpec | NodeCommand | undefined;
  /** Returns the commands for clients, without the internal ones that only nodes send. */
  listed(): readonly (CommandSpec | NodeCommand)[];
}
