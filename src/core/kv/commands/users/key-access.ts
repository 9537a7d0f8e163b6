/** Finds a command's keys and whether it reads or writes each, because ACL rules can grant these separately. */

import type { ByteString } from '../../../base/index.js';
import type { Args } from '../../arguments/arguments.js';
import type { AccessFacts, KeyFlags, KeyPositions } from '../../command-spec/command.js';

type FindKeys = (args: Args) => readonly ByteString[];

export interface KeyAccess {
  readonly key: ByteString;
  readonly flags: KeyFlags;
  /** True when the command returns or copies what the key holds. */
  readonly isRead: boolean;
  readonly isWritten: boolean;
}

interface KeyedCommand extends AccessFacts {
  readonly kind: 'read' | 'write' | null;
  readonly keys: KeyPositions | null;
}

/** Returns whether key positions depend on the arguments, so that clients need COMMAND GETKEYS. */
export function hasMovableKeys(command: KeyedCommand): boolean {
  return command.hasMovableKeys ?? command.keys?.countAt !== undefined;
}

export function keysOf(command: KeyedCommand, args: Args): readonly KeyAccess[] {
  const { kind, keys, findKeys, access = kind === 'write' ? 'RW update' : 'RO access' } = command;
  const found = findKeys?.(args) ?? (keys ? keysAt(keys, args) : []);
  const chosen = typeof access === 'function' ? access(args) : access;
  const [first, others] = typeof chosen === 'string' ? [chosen, chosen] : chosen;
  return found.map((key, at) => {
    const flags = at === 0 ? first : others;
    return {
      key,
      flags,
      isRead: flags.includes('access'),
      isWritten: /insert|update|delete/.test(flags),
    };
  });
}

/**
 * Returns the arguments that may be displayed where values are hidden, with null in place of the others. `args` may be
 * only the first of `argCount` arguments, and need not be valid. Keys that follow a keyword stay hidden, because a value
 * can look like that keyword.
 */
export function onlyKeys(
  command: Pick<KeyedCommand, 'keys'> | undefined,
  args: Args,
  argCount = args.length,
): (ByteString | null)[] {
  const positions = command?.keys;
  return args.map((arg, at) =>
    positions && isKeyAt(positions, args, at + 1, argCount) ? arg : null,
  );
}

/** Returns a command's first key, or null if it has none. Like `onlyKeys`, it never returns a value. */
export function firstKeyOf(
  command: Pick<KeyedCommand, 'keys'> | undefined,
  args: Args,
): ByteString | null {
  const positions = command?.keys;
  if (!positions || !isKeyAt(positions, args, positions.first, args.length)) return null;
  return args[positions.first - 1] ?? null;
}

function isKeyAt(positions: KeyPositions, args: Args, position: number, argCount: number): boolean {
  const { first, last, step, countAt } = positions;
  if (countAt === undefined || position <= countAt)
    return isBetween(position, first, last < 0 ? argCount + 1 + last : last, step);
  const count = args[countAt - 1] ?? '';
  const end = /^[0-9]{1,9}$/.test(count) ? countAt + Number(count) : countAt;
  return position <= end && end <= argCount;
}

export const keyAfterSubcommand: FindKeys = (args) => args.slice(1, 2);

/**
 * Builds a function that lists the keys of a command such as `SORT key STORE destination`: the first argument, and the
 * argument after each keyword in `options`. Keywords are recognized only from index `from` on.
 */
export function keyAndDestinations(from: number, ...options: string[]): FindKeys {
  return (args) =>
    args.filter(
      (_, at) => at === 0 || (at > from && options.includes(args[at - 1]?.toLowerCase() ?? '')),
    );
}

/**
 * Builds a function that lists the keys of XREAD or XREADGROUP, which follow the keyword STREAMS. The search for the
 * keyword starts at index `from`, to skip a group that is itself named `streams`.
 */
export function keysAfterStreams(from: number): FindKeys {
  return (args) => {
    const first = args.findIndex((arg, at) => at >= from && arg.toLowerCase() === 'streams') + 1;
    return first === 0 ? [] : args.slice(first, first + Math.ceil((args.length - first) / 2));
  };
}

function keysAt(positions: KeyPositions, args: Args): ByteString[] {
  const { first, last, step, countAt } = positions;
  const end = last < 0 ? args.length + 1 + last : last;
  const isCounted = countAt === first - 1;
  const found = isCounted ? [] : args.filter((_, at) => isBetween(at + 1, first, end, step));
  const count = countAt === undefined ? 0 : Number(args[countAt - 1]);
  return countAt === undefined ? found : [...found, ...args.slice(countAt, countAt + count)];
}

function isBetween(position: number, first: number, end: number, step: number): boolean {
  return position >= first && position <= end && (position - first) % step === 0;
}
