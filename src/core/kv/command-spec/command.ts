/**
 * The types that describe a state machine command. Commands that only concern a connection or the cluster (AUTH, JOIN,
 * RAFT) are in src/node/server/commands instead.
 */

import type { ByteString, Reply } from '../../base/index.ts';
import type { RuleSet } from '../rule-sets.ts';
import type { EventName } from '../store/key-events.ts';
import type { ScriptCache } from '../store/script-cache.ts';
import type { Store } from '../store/store.ts';
import type { CommandCost } from './command-cost.ts';

/** The categories that ACL rules name, such as `+@read`, in the order of ACL CAT. */
export const categories = [
  'keyspace',
  'read',
  'write',
  'set',
  'sortedset',
  'list',
  'hash',
  'string',
  'bitmap',
  'hyperloglog',
  'geo',
  'stream',
  'pubsub',
  'admin',
  'fast',
  'slow',
  'blocking',
  'dangerous',
  'connection',
  'transaction',
  'scripting',
] as const;

export type Category = (typeof categories)[number];

/**
 * What a command does to a key, in Redis's key flags. With `access` it returns or copies the value and needs read
 * permission; `insert`, `update` and `delete` need write permission.
 */
export type KeyFlags =
  | 'RO'
  | 'RO access'
  | 'RW access'
  | `${'RW' | 'RW access' | 'OW' | 'RM'} ${'insert' | 'update' | 'delete'}`;

/** What the manual says about a command that Redis lacks, in Markdown. */
export interface Usage {
  /** The syntax of the arguments, such as `key [key ...]`. */
  readonly args: string;
  readonly reply: string;
  readonly details?: string;
}

/** What the check of a call, HELP and COMMAND need to know about a subcommand, such as the GET of CONFIG GET. */
export interface SubcommandSpec {
  /** How many arguments it accepts after its name. The default is none. */
  readonly argCount?: number | { readonly min: number; readonly max: number };
  /** The syntax of its arguments, and in one or more lines what it does. */
  readonly help: readonly [args: string, text: string];
  /** Its ACL categories, besides those of its command. */
  readonly categories?: readonly Category[];
  /** True when it exists only to reply with a fitting error. HELP then omits it. */
  readonly isRefused?: boolean;
}

/** Subcommands by their names in lower case. */
export type SubcommandSpecs = Readonly<Record<string, SubcommandSpec>>;

/** What ACL and COMMAND need to know about any command, whether the state machine or the node runs it. */
export interface AccessFacts {
  /**
   * The command's ACL categories, besides those implied by its `kind` and `group`. A command that is not `fast` is
   * `slow`, and `admin` implies `dangerous`.
   * @internal
   */
  readonly categories?: readonly Category[];
  /**
   * True when ACL rules can name the subcommands, as in `config|set`.
   * @internal
   */
  readonly isContainer?: boolean;
  /**
   * The subcommands that COMMAND reports, and that ACL rules may name.
   * @internal
   */
  readonly subcommands?: SubcommandSpecs;
  /**
   * Extracts the keys where fixed positions cannot describe them. If they depend on options, it must call the parser that
   * `run` calls, because any difference between the two is a way around ACL rules.
   * @internal
   */
  readonly findKeys?: (args: readonly ByteString[], rules: RuleSet) => readonly ByteString[];
  /**
   * Redis's `movablekeys` flag: key positions depend on the options, so clients must ask COMMAND GETKEYS.
   * @internal
   */
  readonly hasMovableKeys?: boolean;
  /**
   * Redis's key flags, which say whether the command reads or writes its keys. A pair gives the flags for the first key
   * and for the remaining keys. The default is `RW update` for a write, and `RO access` for a read.
   * @internal
   */
  readonly access?:
    | KeyFlags
    | readonly [first: KeyFlags, others: KeyFlags]
    | ((args: readonly ByteString[], rules: RuleSet) => KeyFlags);
  /**
   * Returns whether the command reads keys that it does not name. It then needs permission to read all keys.
   * @internal
   */
  readonly readsOtherKeys?: (args: readonly ByteString[]) => boolean;
  /**
   * Returns whether an admin command shows values of any key, as MONITOR does. It needs no key pattern, but is denied
   * together with one that only allows writing.
   * @internal
   */
  readonly showsAnyValue?: (args: readonly ByteString[]) => boolean;
  /**
   * Which arguments are Pub/Sub channels; `patterns` means that all are channel patterns.
   * @internal
   */
  readonly channels?: 'first' | 'all' | 'patterns';
  /**
   * Marks an internal command that only nodes send, and names the client command that it implements. It is not listed,
   * and neither scripts nor restricted users can run it, because it could bypass ACL rules.
   * @internal
   */
  readonly internalTo?: string;
  /**
   * True when CLIENT PAUSE WRITE holds the command although it changes no key, as in Redis.
   * @internal
   */
  readonly isPausedWithWrites?: boolean;
}

/**
 * A command of the state machine. Every node runs a write when it applies the entry, so `run` must
 * depend on the store and the arguments alone. A read must not change the store.
 */
export interface CommandSpec extends AccessFacts {
  /** The name in lower case. */
  readonly name: string;
  readonly kind: 'read' | 'write';
  /** The number of arguments as Redis counts it: including the name; negative means "at least". */
  readonly arity: number;
  /**
   * The arity in Redis 7.0, if different. Scripts and transactions use it while the state machine emulates 7.0.
   * @internal
   */
  readonly arityBefore72?: number;
  /** Which arguments are keys, as first, last and step in COMMAND INFO. Null if the command takes no key. */
  readonly keys: KeyPositions | null;
  /**
   * Whether the command may use more memory, and so is refused once memory is full. Use a function if this depends on
   * the arguments. It gets the state machine's limits (`rules`) only when a log entry is being applied.
   */
  readonly growsMemory: boolean | ((args: readonly ByteString[], rules?: RuleSet) => boolean);
  /** The command's group in the Redis documentation, or the closest group if Redis lacks the command. */
  readonly group: CommandGroup;
  /** The Redis version that introduced the command. Absent if Redis lacks the command. */
  readonly since?: string;
  readonly summary: string;
  /**
   * The text for the manual. Required for a client command that Redis lacks.
   * @internal
   */
  readonly usage?: Usage;
  /**
   * How long the command takes, estimated before it runs.
   * @internal
   */
  readonly cost: CommandCost;
  /**
   * The keyspace event for each key that the command changes. The default is the command's name. With null,
   * `run` announces the events itself.
   * @internal
   */
  readonly event?: EventName | ((args: readonly ByteString[]) => EventName);
  /**
   * Returns whether the command runs a script or a function.
   * @internal
   */
  readonly runsScript?: (args: readonly ByteString[]) => boolean;
  /**
   * Returns whether a write may change keys or functions; by default it may. CLIENT PAUSE WRITE holds it if so.
   * @internal
   */
  readonly mayChangeKeys?: (
    args: readonly ByteString[],
    scripts: Pick<ScriptCache, 'get' | 'libraries'>,
  ) => boolean;
  /**
   * True when store/undo.ts cannot roll the command back. A transaction that contains it cannot be interrupted and
   * retried if its scripts turn out to be slow (commands/scripts/trial.ts).
   * @internal
   */
  readonly cannotBeUndone?: boolean;
  /**
   * True when scripts may not call the command, as with Redis's `noscript` flag.
   * @internal
   */
  readonly isRefusedInScripts?: boolean;
  /** What HELP shows, a line each, for a command with subcommands. */
  readonly help?: readonly string[];
  /**
   * For a blocking command, returns the position of its timeout argument; the client's later commands wait behind it.
   * Returns null if the command does not block with these arguments.
   */
  readonly timeout?: (args: readonly ByteString[]) => TimeoutPlace | null;
  /** Returns whether the command needs the wall-clock time, which the leader then records in its log entry. */
  readonly needsDate?: (args: readonly ByteString[]) => boolean;
  /** Returns an error reply if the subcommand is unknown or has the wrong number of arguments. */
  readonly checkSubcommand?: (args: readonly ByteString[]) => Reply | null;
  /**
   * Returns an error reply when the arguments are invalid whatever the store holds, so that such a
   * command is refused before it is logged. Null when they may be valid. `rules` is the latest rule set by default.
   */
  readonly check?: (args: readonly ByteString[], rules?: RuleSet) => Reply | null;
  /** Runs the command. `nowMs` is read from the cluster's clock; for a write, it is the log entry's timestamp. */
  readonly run: (store: Store, args: readonly ByteString[], nowMs: number) => Reply;
}

/** The position and unit of a blocking command's timeout argument. A timeout of 0 means forever. */
export interface TimeoutPlace {
  /** The zero-based index among the arguments. */
  readonly at: number;
  readonly unitMs: 1 | 1000;
}

/**
 * Positions of keys among the arguments. The first argument is 1; a negative `last` counts back.
 */
export interface KeyPositions {
  readonly first: number;
  readonly last: number;
  readonly step: number;
  /** The position of the `numkeys` argument, which gives the number of keys that follow it. */
  readonly countAt?: number;
}

export type CommandGroup =
  | 'generic'
  | 'server'
  | 'transactions'
  | 'string'
  | 'bitmap'
  | 'hash'
  | 'list'
  | 'set'
  | 'sorted-set'
  | 'stream'
  | 'hyperloglog'
  | 'geo'
  | 'scripting';

const oneKey: KeyPositions = { first: 1, last: 1, step: 1 };
export const twoKeys: KeyPositions = { first: 1, last: 2, step: 1 };
export const allKeys: KeyPositions = { first: 1, last: -1, step: 1 };

/**
 * Returns the fields that the specs of a group start from. A `removal` is a write that is allowed while memory is full.
 * A spec overrides `keys` unless its first argument is its only key.
 */
export function basesOf(group: CommandGroup) {
  return {
    read: { group, keys: oneKey, kind: 'read', growsMemory: false },
    write: { group, keys: oneKey, kind: 'write', growsMemory: true },
    removal: { group, keys: oneKey, kind: 'write', growsMemory: false },
  } as const;
}

/** Returns the key positions for a command whose keys follow a `numkeys` argument at `countAt`. */
export function keysAfterCount(countAt: number): KeyPositions {
  return { first: countAt + 1, last: countAt + 1, step: 1, countAt };
}

/** A command as a client sent it. `args` does not include the name. */
export interface Command {
  readonly spec: CommandSpec;
  readonly args: readonly ByteString[];
  /** The number of the Redis database (SELECT) on which the command runs. The default is 0. */
  readonly database?: number;
}

export type FindCommand = (name: string) => CommandSpec | undefined;

const undeclaredCost: CommandCost = { elements: null };

/** Returns how to estimate a command's running time. User-defined commands have no `cost`, and get a default. */
export function costOf({ cost = undeclaredCost }: CommandSpec): CommandCost {
  return cost;
}

export function mayChangeKeys(
  { spec, args }: Command,
  scripts: Pick<ScriptCache, 'get' | 'libraries'>,
): boolean {
  return spec.kind === 'write' && (spec.mayChangeKeys?.(args, scripts) ?? true);
}

export function mayGrowMemory({ spec: { growsMemory }, args }: Command, rules?: RuleSet): boolean {
  return typeof growsMemory === 'function' ? growsMemory(args, rules) : growsMemory;
}

/** Returns a command's arity in the Redis version that `rules` emulates, or the latest if `rules` is undefined. */
export function arityUnder(rules: RuleSet | undefined, spec: CommandSpec): number {
  return rules?.redisVersion === '7.0.0' ? (spec.arityBefore72 ?? spec.arity) : spec.arity;
}

/** Returns whether `argCount` arguments, without the name, fit an arity as Redis counts it. */
export function hasRightArity(arity: number, argCount: number): boolean {
  return arity >= 0 ? argCount + 1 === arity : argCount + 1 >= -arity;
}
