/**
 * ACL users, and the ACL SETUSER rules that modify them. Passwords arrive as SHA-256 hashes, so plaintext never reaches
 * the log. Permissions are checked in commands/users/permissions.ts.
 */

import type { ByteString } from '../../base/index.ts';
import { refuseCommand } from '../replies/refusal.ts';

/** An ACL selector: a set of commands, with the keys and channels that they may access. */
export interface Selector {
  /** Command rules such as `+get` or `-@all`, in order. The last matching rule wins. */
  readonly commands: readonly string[];
  /** Key patterns in ACL syntax, such as `~k*` or `%R~k*`. */
  readonly keys: readonly ByteString[];
  readonly channels: readonly ByteString[];
}

export interface User extends Selector {
  readonly name: ByteString;
  readonly isOn: boolean;
  /** True for `nopass`: any password is accepted. For the default user, see `usesConfiguredPassword`. */
  readonly isOpen: boolean;
  /**
   * What `isOpen` means for the default user: true for the rule `nopass`, false for the configured password. Absent if
   * `isOpen` dates from before rule set 5.
   */
  readonly isOpenByRule?: boolean;
  /** The flag `skip-sanitize-payload`. It is only shown, because nodes have no RESTORE. */
  readonly skipsSanitizing?: true;
  /** The SHA-256 hashes of the user's passwords, in hexadecimal. */
  readonly passwords: readonly string[];
  /** Additional selectors. A command is allowed if any one selector permits it with all its keys and channels. */
  readonly selectors: readonly Selector[];
  /** A creation number, which distinguishes this user from a deleted one of the same name. */
  readonly birth: number;
}

const nothing: Selector = { commands: ['-@all'], keys: [], channels: [] };

export function newUser(name: ByteString, birth: number): User {
  return { ...nothing, name, isOn: false, isOpen: false, passwords: [], selectors: [], birth };
}

export const everyKey = '~*';
export const everyChannel = '&*';

/** Returns whether a selector allows all commands, keys and channels. */
export function mayDoAll({ commands, keys, channels }: Selector): boolean {
  return commands.at(-1) === '+@all' && keys[0] === everyKey && channels[0] === everyChannel;
}

/** Counts a user's command rules, and its key and channel patterns, across all selectors. */
export function ruleCountsOf(user: User): { readonly commands: number; readonly patterns: number } {
  const counts = { commands: 0, patterns: 0 };
  for (const { commands, keys, channels } of [user, ...user.selectors]) {
    counts.commands += commands.length;
    counts.patterns += keys.length + channels.length;
  }
  return counts;
}

const errors = {
  syntax: 'Syntax error',
  hash: 'The password hash must be exactly 64 characters and contain only lowercase hexadecimal characters',
  noPassword: 'The password you are trying to remove from the user does not exist',
  keys:
    "Adding a pattern after the * pattern (or the 'allkeys' flag) is not valid and does not have any effect. " +
    "Try 'resetkeys' to start with an empty list of patterns",
  channels:
    "Adding a pattern after the * pattern (or the 'allchannels' flag) is not valid and does not have any " +
    "effect. Try 'resetchannels' to start with an empty list of channels",
};

function refuseRule(rule: ByteString, why: string): never {
  return refuseCommand(`ERR Error in ACL SETUSER modifier '${rule}': ${why}`);
}

const userRules: Readonly<Record<string, (user: User) => Partial<User>>> = {
  on: () => ({ isOn: true }),
  off: () => ({ isOn: false }),
  nopass: () => ({ isOpen: true, passwords: [] }),
  resetpass: () => ({ isOpen: false, passwords: [] }),
  clearselectors: () => ({ selectors: [] }),
  reset: ({ name, birth }) => newUser(name, birth),
  'sanitize-payload': () => ({}),
  'skip-sanitize-payload': () => ({}),
};

const selectorRules: Readonly<Record<string, Partial<Selector>>> = {
  allkeys: { keys: [everyKey] },
  resetkeys: { keys: [] },
  allchannels: { channels: [everyChannel] },
  resetchannels: { channels: [] },
  allcommands: { commands: ['+@all'] },
  nocommands: { commands: ['-@all'] },
};

/** Returns the user with one more rule; refuses a rule that is not valid. */
export function withRule(user: User, rule: ByteString): User {
  const word = rule.toLowerCase();
  const change = Object.hasOwn(userRules, word) && userRules[word];
  if (change) return { ...user, ...change(user) };
  if (rule.startsWith('#') || rule.startsWith('!')) return withPassword(user, rule);
  if (!rule.startsWith('(')) return { ...user, ...selectorWith(user, rule, rule) };
  if (!rule.endsWith(')')) refuseRule(rule, errors.syntax);
  const rules = rule.slice(1, -1).split(' ').filter(Boolean);
  const selector = rules.reduce((made, each) => selectorWith(made, each, rule), nothing);
  return { ...user, selectors: [...user.selectors, selector] };
}

/** Completes a user to whom `withRule` has applied `rules`, with what rule set 8 added. */
export function asIn72(user: User, rules: readonly ByteString[]): User {
  const { skipsSanitizing, ...rest } = user;
  const flag = rules.findLast((rule) => /^(reset|(skip-)?sanitize-payload)$/i.test(rule));
  const skips = flag === undefined ? skipsSanitizing : /^skip/i.test(flag);
  return {
    ...rest,
    ...(skips && { skipsSanitizing: true }),
    keys: joinKeyRules(user.keys),
    selectors: user.selectors.map((each) => ({ ...each, keys: joinKeyRules(each.keys) })),
  };
}

/** Turns `%R~a %W~a` into `~a`. Neither of the two allows a command that both reads and writes a key. */
function joinKeyRules(keys: readonly ByteString[]): readonly ByteString[] {
  const byPattern = new Map<ByteString, ByteString>();
  for (const rule of keys) {
    const pattern = rule.slice(rule.indexOf('~'));
    byPattern.set(pattern, byPattern.has(pattern) ? pattern : rule);
  }
  return byPattern.get(everyKey) === everyKey ? [everyKey] : [...byPattern.values()];
}

/** Counts ACL rules, including each rule inside a parenthesized selector. */
export function countWords(rules: readonly ByteString[]): number {
  let count = rules.length;
  for (const rule of rules.filter((each) => each.startsWith('(')))
    for (let at = rule.indexOf(' '); at >= 0; at = rule.indexOf(' ', at + 1)) count += 1;
  return count;
}

function withPassword(user: User, rule: ByteString): User {
  const hash = rule.slice(1);
  if (!/^[0-9a-f]{64}$/.test(hash)) refuseRule(rule, errors.hash);
  const others = user.passwords.filter((password) => password !== hash);
  if (rule.startsWith('#')) return { ...user, isOpen: false, passwords: [...others, hash] };
  if (others.length === user.passwords.length) refuseRule(rule, errors.noPassword);
  return { ...user, passwords: others };
}

/** Applies one rule to a selector. `whole` is the full ACL SETUSER argument, for error messages. */
function selectorWith(selector: Selector, rule: ByteString, whole: ByteString): Selector {
  const word = rule.toLowerCase();
  const change = Object.hasOwn(selectorRules, word) && selectorRules[word];
  if (change) return { ...selector, ...change };
  if (/^[+-]./.test(rule)) return { ...selector, commands: withCommand(selector.commands, word) };
  if (/[\s\0]/.test(rule)) refuseRule(whole, errors.syntax);
  return rule.startsWith('&')
    ? { ...selector, channels: withChannel(selector.channels, rule, whole) }
    : { ...selector, keys: withKey(selector.keys, rule, whole) };
}

function withChannel(
  channels: readonly ByteString[],
  rule: ByteString,
  whole: ByteString,
): readonly ByteString[] {
  if (rule === everyChannel) return [rule];
  return channels[0] === everyChannel
    ? refuseRule(whole, errors.channels)
    : withItem(channels, rule);
}

function withKey(
  keys: readonly ByteString[],
  rule: ByteString,
  whole: ByteString,
): readonly ByteString[] {
  const isPattern = rule.startsWith('~') || rule.startsWith('%');
  if (isPattern && rule !== everyKey && keys[0] === everyKey) refuseRule(whole, errors.keys);
  const [, mode, pattern] = /^(?:%(r|w|rw|wr))?~(.*)$/i.exec(rule) ?? [];
  if (pattern === undefined) return refuseRule(whole, errors.syntax);
  const key = mode?.length === 1 ? `%${mode.toUpperCase()}~${pattern}` : `~${pattern}`;
  return key === everyKey ? [key] : withItem(keys, key);
}

function withItem(items: readonly ByteString[], item: ByteString): readonly ByteString[] {
  return items.includes(item) ? items : [...items, item];
}

/** Appends an ACL rule such as `+config`, and drops earlier rules for that command and its subcommands. */
function withCommand(commands: readonly string[], rule: string): readonly string[] {
  if (rule.slice(1) === '@all') return [rule];
  const word = rule.slice(1);
  const isReplaced = (other: string) =>
    (other.length === rule.length || other[rule.length] === '|') && other.startsWith(word, 1);
  return [...commands.filter((other) => !isReplaced(other)), rule];
}

/** Returns the flags that ACL LIST and ACL GETUSER show. */
export function flagsOfUser(user: User): string[] {
  return [...loginFlagsOf(user), `${user.skipsSanitizing ? 'skip-' : ''}sanitize-payload`];
}

function loginFlagsOf({ isOn, isOpen }: User): string[] {
  return [isOn ? 'on' : 'off', ...(isOpen ? ['nopass'] : [])];
}

/** Formats a user as one line. ACL LIST passes `flagsOfUser`; digests, limits and old snapshots know fewer flags. */
export function describeUser(user: User, flags?: readonly string[]): ByteString {
  return wordsOfUser(user, flags).join(' ');
}

/** Returns the tokens of a user's line. Each parenthesized selector is a single token. */
export function wordsOfUser(
  user: User,
  flags: readonly string[] = loginFlagsOf(user),
): ByteString[] {
  const { name, passwords, selectors } = user;
  return [
    'user',
    name,
    ...flags,
    ...passwords.map((hash) => `#${hash}`),
    ...wordsOfSelector(user),
    ...selectors.map((selector) => `(${wordsOfSelector(selector).join(' ')})`),
  ];
}

function wordsOfSelector({ commands, keys, channels }: Selector): ByteString[] {
  const reset = channels[0] === everyChannel ? [] : ['resetchannels'];
  return [...keys, ...reset, ...channels, ...commands];
}
