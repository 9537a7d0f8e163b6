/**
 * Describes entries of the Raft log as text, for RAFT LOG and for observers. The node's diagnostic log messages are in
 * node/runtime/telemetry/log-text.ts.
 */

import { type ByteString, shownBytes } from '../base/index.ts';
import { hiddenText, publicWordCount } from '../control/index.ts';
import {
  type Command,
  type CommandStart,
  decodePart,
  decodeStart,
  decodeTime,
  findCommand,
  forwardedSessionPrefix,
  librarySessionPrefix,
  longCopyBytesMin,
  onlyKeys,
  transactionWords,
} from '../kv/index.ts';
import {
  type Configuration,
  decodeConfiguration,
  type Entry,
  type LogIndex,
  type NodeId,
  type RaftState,
} from '../raft/index.ts';

/** How many bytes of each argument are shown. */
const argumentCharsMax = 64;
/** How many arguments of a command are shown. */
const argumentsShownMax = 16;

/** Returns the entries in [from, to] that the log still holds, but at most `entriesMax`. */
export function entriesBetween(
  { log }: Readonly<RaftState>,
  from: number,
  to: number,
  entriesMax: number,
): Entry[] {
  const start = Math.max(log.firstIndex, from) as LogIndex;
  const end = Math.min(log.lastIndex, to, start + entriesMax - 1) as LogIndex;
  return end < start ? [] : log.slice(start, end, Number.POSITIVE_INFINITY);
}

/** Describes an entry in one line, without secrets, and with the first bytes of each value unless `hideValues` is set. */
export function describeEntry({ kind, data }: Entry, hideValues: boolean): string {
  if (kind === 'noop') return 'no-op';
  if (kind === 'configuration') return describeConfiguration(decodeConfiguration(data));
  const part = decodePart(data);
  if (part) return `part ${part.number + 1} of ${part.count} of a large command`;
  const timeMs = decodeTime(data);
  return timeMs === null
    ? describeCommand(decodeStart(data, argumentsShownMax), hideValues)
    : `time ${timeMs} ms`;
}

/**
 * Describes a client request in the same format as a log entry. For an internal command, such as the one behind ACL
 * SETUSER, shows only the command name that the client used.
 */
export function describeRequest(
  { spec, args, database = 0 }: Command,
  hideValues: boolean,
): string {
  const shown = args.slice(0, argumentsShownMax);
  if (spec.internalTo && transactionWords(spec.name, shown) === null) return spec.internalTo;
  return describeCommand(
    { spec, args: shown, argCount: args.length, database, session: null },
    hideValues,
  );
}

/** Returns the keys among the first arguments of an entry's command. Empty unless it targets database 0. */
export function keysOfEntry({ kind, data }: Entry): ByteString[] {
  if (kind !== 'command' || decodePart(data) || decodeTime(data) !== null) return [];
  const { spec, args, argCount, database = 0 } = decodeStart(data, argumentsShownMax);
  return database === 0 ? onlyKeys(spec, args, argCount).filter((key) => key !== null) : [];
}

function describeConfiguration({ voters, learners, addresses }: Configuration): string {
  const list = (ids: readonly NodeId[]) =>
    ids.map((id) => (addresses?.[id] ? `${id} at ${addresses[id]}` : id)).join(', ');
  const learnersText = learners.length === 0 ? '' : `, learners ${list(learners)}`;
  return `configuration: voters ${list(voters)}${learnersText}`;
}

function describeCommand(
  {
    spec,
    args,
    argCount,
    session,
    database = 0,
  }: Pick<CommandStart, 'spec' | 'args' | 'argCount' | 'session' | 'database'>,
  hideValues: boolean,
): string {
  const isForwarded = session?.id.startsWith(forwardedSessionPrefix);
  const isShown = session && !isForwarded && !session.id.startsWith(librarySessionPrefix);
  const sessionText = isShown ? `session ${argumentText(session.id)} #${session.serial}: ` : '';
  const prefix = `${sessionText}${database === 0 ? '' : `database ${database}: `}`;
  const commands = transactionWords(spec.name, args);
  const textOf = hideValues ? keysText : wordsText;
  const text =
    commands === null
      ? textOf([spec.name, ...args], argCount)
      : commands.map((words) => textOf(words, words.length - 1)).join('; ');
  const hidden = argCount - args.length;
  const more = hidden > 0 ? ` (and ${hidden} more)` : '';
  return `${prefix}${commands === null ? '' : 'MULTI '}${text}${more}${isForwarded ? ' (forwarded)' : ''}`;
}

function wordsText(words: readonly ByteString[]): string {
  const count = publicWordCount(words);
  const [name = '', ...args] = words.slice(0, count);
  const secrets = count < words.length ? [hiddenText] : [];
  return [name.toUpperCase(), ...args.map(argumentText), ...secrets].join(' ');
}

/** Formats a command's name and keys, replacing each run of other arguments with one `(hidden)`. */
function keysText([name = '', ...args]: readonly ByteString[], argCount: number): string {
  const words = onlyKeys(findCommand(name), args, argCount).map((key) =>
    key === null ? hiddenText : argumentText(key),
  );
  const shown = words.filter((word, at) => word !== hiddenText || words[at - 1] !== hiddenText);
  return [name.toUpperCase(), ...shown].join(' ');
}

function argumentText(argument: ByteString): string {
  return sizeIfLong(argument) ?? shownBytes(argument, argumentCharsMax);
}

/** Describes a long string by its size, because reading its first bytes may make V8 copy all of it. Otherwise null. */
export function sizeIfLong({ length }: ByteString): string | null {
  return length < longCopyBytesMin ? null : `(${length} bytes)`;
}
