/** ACL checks: whether a user may run a command, and access its keys and channels. */

import type { ByteString } from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import type { KeyPositions } from '../../command-spec/command.ts';
import { latestRuleSet } from '../../rule-sets.ts';
import { matchesGlob } from '../../store/glob.ts';
import { everyChannel, everyKey, mayDoAll, type Selector, type User } from '../../store/user.ts';
import { type Categorized, categoriesOf, withOldCategories } from './categories.ts';
import { type KeyAccess, keysOf } from './key-access.ts';

/** What an ACL check needs to know about a command, whether the state machine or the node runs it. */
export interface JudgedCommand extends Categorized {
  readonly keys: KeyPositions | null;
  /** True for commands such as AUTH and QUIT, which need no permission. */
  readonly isAllowedBeforeAuth?: boolean;
}

/** Why an ACL check failed: the kind and name of the command, key or channel that was denied. */
export interface Denial {
  readonly reason: 'command' | 'key' | 'channel';
  readonly object: ByteString;
}

/** Words a denial as Redis does. Only ACL DRYRUN, which needs an administrator, names the key or channel. */
export function describeDenial(
  user: User,
  { reason, object }: Denial,
  namesObject = false,
): string {
  if (reason === 'command')
    return `User ${user.name} has no permissions to run the '${object}' command`;
  return namesObject
    ? `User ${user.name} has no permissions to access the '${object}' ${reason}`
    : `No permissions to access a ${reason}`;
}

/** Returns a command's name as ACL rules spell it, such as `get` or `config|set`. */
function ruleWordOf({ name, isContainer }: JudgedCommand, [subcommand]: Args): string {
  return isContainer && subcommand !== undefined ? `${name}|${subcommand.toLowerCase()}` : name;
}

export function denialOf(
  user: User,
  called: JudgedCommand,
  args: Args,
  rules = latestRuleSet,
): Denial | null {
  if (mayDoAll(user)) return null;
  const command = rules.hasRedisCategories ? called : withOldCategories(called);
  const word = ruleWordOf(command, args);
  let worst: Denial = { reason: 'command', object: word };
  if (command.internalTo) return worst;
  const keys = keysOf(command, args, rules);
  const channels = channelsOf(command, args);
  for (const selector of [user, ...user.selectors]) {
    const denial = denialBy(selector, command, word, args, keys, channels);
    if (denial === null) return null;
    if (reasons.indexOf(denial.reason) > reasons.indexOf(worst.reason)) worst = denial;
  }
  return worst;
}

/** Denial reasons from least to most specific. If all selectors deny a command, the most specific is reported. */
const reasons: readonly Denial['reason'][] = ['command', 'key', 'channel'];

function denialBy(
  selector: Selector,
  command: JudgedCommand,
  word: string,
  args: Args,
  keys: readonly KeyAccess[],
  channels: readonly ByteString[],
): Denial | null {
  if (!mayRun(selector, command, word, args)) return { reason: 'command', object: word };
  const key = keys.find((each) => !mayUseKey(selector, each));
  if (key) return { reason: 'key', object: key.key };
  const needsAll =
    command.readsOtherKeys?.(args) || (command.showsAnyValue?.(args) && hasWriteOnlyKeys(selector));
  if (needsAll && !mayReadAll(selector)) return { reason: 'key', object: '*' };
  const isPattern = command.channels === 'patterns';
  const channel = channels.find((each) => !mayUseChannel(selector, each, isPattern));
  return channel === undefined ? null : { reason: 'channel', object: channel };
}

/** Returns whether an ACL selector allows a command. The last matching rule, such as `+get` or `-@all`, wins. */
function mayRun({ commands }: Selector, command: JudgedCommand, word: string, args: Args): boolean {
  if (command.isAllowedBeforeAuth) return true;
  const first = args[0]?.toLowerCase();
  const withFirstArgument = `${command.name}|${first}`;
  const rule = commands.findLast((each) => {
    const named = each.slice(1);
    if (named.startsWith('@')) {
      return named === '@all' || categoriesOf(command, first).has(named.slice(1));
    }
    return named === word || named === command.name || named === withFirstArgument;
  });
  return rule?.startsWith('+') ?? false;
}

function mayUseKey({ keys }: Selector, { key, isRead, isWritten }: KeyAccess): boolean {
  return keys.some((rule) => {
    const [mode, pattern] = rule.startsWith('%') ? [rule[1], rule.slice(3)] : ['', rule.slice(1)];
    const isFit = (mode !== 'R' || !isWritten) && (mode !== 'W' || !isRead);
    return isFit && matchesGlob(pattern, key);
  });
}

function mayReadAll({ keys }: Selector): boolean {
  return keys.some((rule) => rule === everyKey || rule === '%R~*');
}

function hasWriteOnlyKeys({ keys }: Selector): boolean {
  return keys.some((rule) => rule.startsWith('%W'));
}

function channelsOf({ channels }: JudgedCommand, args: Args): readonly ByteString[] {
  if (channels === 'first') return args.slice(0, 1);
  return channels ? args : [];
}

/** Checks access to a channel. A pattern subscription needs a rule with exactly that pattern, or `&*`. */
export function mayUseChannel(
  { channels }: Selector,
  channel: ByteString,
  isPattern: boolean,
): boolean {
  return channels.some((rule) => {
    const pattern = rule.slice(1);
    return (
      rule === everyChannel || (isPattern ? pattern === channel : matchesGlob(pattern, channel))
    );
  });
}
