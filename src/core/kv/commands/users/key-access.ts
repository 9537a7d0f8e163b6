/** Finds a command's keys and whether it reads or writes each, because ACL rules can grant these separately. */

import type { ByteString } from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import type { AccessFacts, KeyFlags, KeyPositions } from '../../command-spec/command.ts';
import { unlessRefused } from '../../replies/refusal.ts';
import { latestRuleSet, type RuleSet } from '../../rule-sets.ts';
import { keySearches } from '../keyword-search.ts';

export interface KeyAccess {
  readonly key: ByteString;
  readonly flags: KeyFlags;
  /** True when the command returns or copies what the key holds. */
  readonly isRead: boolean;
  readonly isWritten: boolean;
}

interface KeyedCommand extends AccessFacts {
  readonly name: string;
  readonly kind: 'read' | 'write' | null;
  readonly keys: KeyPositions | null;
}

/** Returns whether key positions depend on the arguments, so that clients need COMMAND GETKEYS. */
export function hasMovableKeys(command: KeyedCommand): boolean {
  return command.hasMovableKeys ?? command.keys?.countAt !== undefined;
}

export function keysOf(command: KeyedCommand, args: Args, rules = latestRuleSet): KeyAccess[] {
  const { kind, access = kind === 'write' ? 'RW update' : 'RO access' } = command;
  const chosen = typeof access === 'function' ? access(args, rules) : access;
  const [first, others] = typeof chosen === 'string' ? [chosen, chosen] : chosen;
  return keyNamesOf(command, args, rules).map((key, at) => {
    const flags = at === 0 ? first : others;
    return {
      key,
      flags,
      isRead: flags.includes('access'),
      isWritten: /insert|update|delete/.test(flags),
    };
  });
}

function keyNamesOf({ name, keys, findKeys }: KeyedCommand, args: Args, rules: RuleSet): Args {
  if (!findKeys) return keys ? keysAt(keys, args) : [];
  const search = keySearches.get(name);
  if (search && !rules.parsesKeywords) return search(args);
  return unlessRefused(() => findKeys(args, rules)) ?? search?.(args) ?? [];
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

export const keyAfterSubcommand = (args: Args) => args.slice(1, 2);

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
