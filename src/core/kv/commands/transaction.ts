/**
 * Transactions. The queued commands are packed into one logged command, so that they run without interleaving, and
 * either all or none of them run. WATCH, MULTI and EXEC, which queue them, are in src/node/server.
 */

import {
  arrayReply,
  type ByteString,
  errorReply,
  nullReply,
  type Reply,
  valueBytesMax,
} from '../../base/index.ts';
import type { Args } from '../arguments/arguments.ts';
import { findDatabase } from '../arguments/database-number.ts';
import {
  arityUnder,
  type Command,
  type CommandSpec,
  type FindCommand,
  hasRightArity,
  mayGrowMemory,
} from '../command-spec/command.ts';
import { TransactionVisits } from '../costs/visits.ts';
import { contentBytes } from '../replies/reply-codec.ts';
import type { RuleSet } from '../rule-sets.ts';
import type { Store } from '../store/store.ts';
import { hasChanged, type WatchedKey } from './fingerprint.ts';

/** Commands that run together, unless one of the keys has changed since it was watched. */
export interface Transaction {
  readonly watched: readonly WatchedKey[];
  readonly commands: readonly Command[];
}

/** The maximum number of command names and arguments in a transaction, so that applying it never blocks for long. */
export const transactionWordsMax = 64 * 1024;

const malformed = errorReply(
  'ERR a transaction is the number of watched keys, these keys with their fingerprints, and its ' +
    'commands, each after its number of words',
);
const tooLong = errorReply(
  `ERR the transaction is too long: at most ${transactionWordsMax} words are allowed`,
);

/**
 * The maximum total size of a transaction's replies. Further replies are dropped, because each may keep another version
 * of a large value in memory. A larger result could not be sent to a client anyway, so this limit changes nothing
 * observable and, unlike those in rule-sets.ts, needs no versioning.
 */
const replyBytesMax = 2 * valueBytesMax;
const replyDropped = errorReply(
  'ERR the command has run, but the reply of its transaction is too large',
);

const writes = 'transaction';
const reads = 'transaction_ro';

export function transactionName({ commands }: Transaction): string {
  return commands.every(({ spec }) => spec.kind === 'read') ? reads : writes;
}

/** In an encoded transaction, `select <n>` switches the database for the following commands. It has no reply. */
const selection = 'select';

/**
 * Encodes a transaction as one argument list, which starts on the database of its first command.
 *
 * @example
 * // WATCH k, SET a 1, GET a
 * ['1', 'k', '<fingerprint of k>', '3', 'set', 'a', '1', '2', 'get', 'a']
 */
export function transactionArgs({ watched, commands }: Transaction): ByteString[] {
  const words = [
    String(watched.length),
    ...watched.flatMap(({ key, fingerprint }) => [key, fingerprint]),
  ];
  let selected = commands[0]?.database ?? 0;
  for (const { spec, args, database = 0 } of commands) {
    if (database !== selected) words.push('2', selection, String(database));
    selected = database;
    words.push(String(args.length + 1), spec.name);
    for (const arg of args) words.push(arg);
  }
  return words;
}

/**
 * Splits an encoded transaction into the name and arguments of each command. `args` may be truncated. Returns null if
 * `name` is not a transaction command.
 */
export function transactionWords(name: string, args: Args): ByteString[][] | null {
  if (name !== writes && name !== reads) return null;
  const commands: ByteString[][] = [];
  for (let at = 1 + 2 * countOf(args[0]); at < args.length; at += 1 + countOf(args[at])) {
    commands.push(args.slice(at + 1, at + 1 + countOf(args[at])));
  }
  return commands;
}

/**
 * Builds the two internal commands that run a transaction. `find` looks up the commands allowed inside one, which
 * excludes nested transactions.
 */
export function transactionSpecs(find: FindCommand): readonly CommandSpec[] {
  const common = { group: 'transactions', arity: -4, keys: null } as const;
  const decodeAny = (args: Args, rules?: RuleSet) => decode(args, ['read', 'write'], find, rules);
  return [
    {
      ...common,
      name: writes,
      kind: 'write',
      growsMemory: (args, rules) => {
        const decoded = decodeAny(args, rules);
        return 'commands' in decoded && decoded.commands.some((each) => mayGrowMemory(each));
      },
      // Always store the wall-clock time in the log entry. That is cheaper than checking if a queued command needs it.
      needsDate: () => true,
      summary: 'Runs the queued commands of a transaction as one log entry.',
      internalTo: 'EXEC',
      cost: { elements: null, multiplies: true },
      check: (args) => {
        const decoded = decodeAny(args);
        return 'commands' in decoded ? null : decoded;
      },
      run: (store, args, nowMs) =>
        runTransaction(
          store,
          decode(args, ['read', 'write'], find, store.owner.rules, store.number),
          nowMs,
        ),
    },
    {
      ...common,
      name: reads,
      kind: 'read',
      growsMemory: false,
      summary: 'Runs the queued commands of a transaction that only reads.',
      internalTo: 'EXEC',
      cost: { elements: null },
      run: (store, args, nowMs) =>
        runTransaction(store, decode(args, ['read'], find, store.owner.rules, store.number), nowMs),
    },
  ];
}

/** Runs a transaction, unless a watched key has changed. As in Redis, a failing command causes no rollback. */
function runTransaction(store: Store, decoded: Transaction | Reply, nowMs: number): Reply {
  if (!('commands' in decoded)) return decoded;
  const { watched, commands } = decoded;
  if (hasChanged(store, watched)) return nullReply;
  const refusal = TransactionVisits.refusalOf(commands, store);
  if (refusal) return refusal;
  const visits = new TransactionVisits(store);
  let bytesLeft = replyBytesMax;
  const replies = commands.map((command) => {
    const { spec, args, database = 0 } = command;
    const own = store.owner.database(database);
    const reply =
      spec.check?.(args, store.owner.rules) ??
      visits.run(command, own, () => spec.run(own, args, nowMs));
    if (bytesLeft < 0) return replyDropped;
    bytesLeft -= contentBytes(reply, bytesLeft);
    return reply;
  });
  return arrayReply(replies);
}

/**
 * Decodes a transaction that starts on the database `selected`. Returns an error reply if it is malformed, too long, or
 * contains a command whose kind is not in `kinds`.
 */
function decode(
  args: Args,
  kinds: readonly CommandSpec['kind'][],
  find: FindCommand,
  rules: RuleSet | undefined,
  selected = 0,
): Transaction | Reply {
  if (args.length > transactionWordsMax) return tooLong;
  const commandsAt = 1 + 2 * countOf(args[0]);
  if (!(commandsAt <= args.length)) return malformed;
  const watched: WatchedKey[] = [];
  for (let at = 1; at < commandsAt; at += 2) {
    watched.push({ key: args[at] ?? '', fingerprint: args[at + 1] ?? '' });
  }
  const commands: Command[] = [];
  let database = selected;
  for (let at = commandsAt; at < args.length;) {
    const end = at + 1 + countOf(args[at]);
    const [name = '', ...rest] = args.slice(at + 1, end);
    const chosen = name === selection ? findDatabase(rest.join(' ')) : null;
    if (typeof chosen === 'number') {
      database = chosen;
      at = end;
      continue;
    }
    const spec = find(name);
    const isValid =
      spec && kinds.includes(spec.kind) && hasRightArity(arityUnder(rules, spec), rest.length);
    if (!isValid || end > args.length) return malformed;
    commands.push({ spec, args: rest, database });
    at = end;
  }
  return watched.length + commands.length > 0 ? { watched, commands } : malformed;
}

/** Parses a count. Returns NaN for invalid input, so that every comparison with the result is false. */
function countOf(text = ''): number {
  return /^(0|[1-9][0-9]{0,4})$/.test(text) ? Number(text) : Number.NaN;
}
