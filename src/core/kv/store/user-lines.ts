/**
 * Reads the ACL users in snapshot versions 8 and 9: the number of users ever created, the secret by which nodes log in
 * to each other, and each user's creation number and ACL LIST line. Lines are not escaped, so this format is written
 * only if every release can read it back; otherwise machine/saved-users.ts is used.
 *
 * Older releases wrote such lines for any user, so the parser relies on the fixed order of the words. Only a user name
 * or a first-argument rule, such as `+get|a b`, can contain a space and so be ambiguous.
 */

import type { ByteString } from '../../base/index.ts';
import { checkSnapshot, parseDigits } from '../encoding/snapshot-fields.ts';
import { everyChannel, type Selector, type User, wordsOfUser } from './user.ts';
import { Users } from './users.ts';

type Words = readonly ByteString[];

/** True if older releases would parse this user's ACL LIST line correctly when they load it from a snapshot. */
export function fitsLine(user: User): boolean {
  const words = wordsOfUser(user);
  const read = words.join(' ').match(/\([^)]*\)|\S+/g) ?? [];
  return (
    !user.name.includes(' ') &&
    read.length === words.length &&
    read.every((word, at) => word === words[at])
  );
}

export function usersOfLines([births = '', secret = '', ...lines]: Words): Users {
  return new Users(parseDigits(births), secret, lines.map(userOfLine));
}

function userOfLine(line: ByteString): User {
  const [birth = '', word, ...words] = line.split(' ');
  let user: Omit<User, 'name' | 'birth'> | null = null;
  let nameWords = 0;
  while (!user && nameWords < words.length) {
    nameWords += 1;
    if (/^(on|off)$/.test(words[nameWords] ?? '')) user = readUser(words.slice(nameWords));
  }
  checkSnapshot(word === 'user' && user, 'a user is invalid');
  return { ...user, name: words.slice(0, nameWords).join(' '), birth: parseDigits(birth) };
}

function endOf(words: Words, from: number, pattern: RegExp): number {
  let at = from;
  while (at < words.length && pattern.test(words[at] ?? '')) at += 1;
  return at;
}

/** Parses the words that follow the user name in an ACL LIST line. Returns null if they are not valid rules. */
function readUser(words: Words): Omit<User, 'name' | 'birth'> | null {
  const isOpen = words[1] === 'nopass';
  const passwordsAt = isOpen ? 2 : 1;
  const ownAt = endOf(words, passwordsAt, /^#/);
  const selectors: Selector[] = [];
  let end = words.length;
  // Parse the parenthesized ACL selectors, working back from the end of the line. Only the first word of a selector can
  // start with `(`.
  for (let at = end - 1; at > ownAt; at -= 1) {
    if (!words[at]?.startsWith('(')) continue;
    const text = words.slice(at, end).join(' ');
    const selector = text.endsWith(')') ? readSelector(text.slice(1, -1).split(' ')) : null;
    if (!selector || firstStray(selector.commands) >= 0) break;
    selectors.push(selector);
    end = at;
  }
  const own = readSelector(words.slice(ownAt, end));
  const strayAt = own ? firstStray(own.commands) : 0;
  if (!own || strayAt === 1) return null;
  return {
    ...own,
    commands: strayAt < 0 ? own.commands : certainRules(own.commands, strayAt),
    isOn: words[0] === 'on',
    isOpen,
    passwords: words.slice(passwordsAt, ownAt).map((hash) => hash.slice(1)),
    // Drop the selectors if an earlier ACL rule contains spaces, because they might really be part of that rule.
    selectors: strayAt < 0 ? selectors.reverse() : [],
  };
}

/** Parses a selector's key and channel patterns, and treats all remaining words as its command rules. */
function readSelector(words: Words): Selector | null {
  const keysEnd = endOf(words, 0, /^(%[RW])?~/);
  const isReset = words[keysEnd] === 'resetchannels';
  if (!isReset && words[keysEnd] !== everyChannel) return null;
  const channelsAt = isReset ? keysEnd + 1 : keysEnd;
  const commandsAt = endOf(words, channelsAt, /^&/);
  if (!/^[+-]@all$/.test(words[commandsAt] ?? '')) return null;
  return {
    commands: words.slice(commandsAt),
    keys: words.slice(0, keysEnd),
    channels: words.slice(channelsAt, commandsAt),
  };
}

function looksLikeRule(word: ByteString): boolean {
  return /^[+-]./.test(word) && word.slice(1) !== '@all';
}

/**
 * Given ACL command rules split at spaces, returns the index of the first word that only continues a rule, such as `b`
 * in `+get|a b`, or -1. A word that repeats an earlier rule's command is such a continuation too: had it been a rule,
 * ACL SETUSER would have removed the earlier one.
 */
function firstStray(commands: Words): number {
  const named = new Set<ByteString>();
  return commands.findIndex((word, at) => {
    const name = word.slice(1);
    const isStray = at > 0 && (!looksLikeRule(word) || named.has(name));
    named.add(name).add(name.split('|', 1)[0] ?? '');
    return isStray;
  });
}

/**
 * Rejoins an ACL rule that was split at its spaces, such as `+get|a b`. Later words may be rules or more of its text,
 * so of those rules only denials are kept: the user may lose a permission, but never gains one.
 */
function certainRules(words: Words, strayAt: number): ByteString[] {
  const withArgument = words.findLastIndex((word, at) => at < strayAt && word.includes('|'));
  const start = withArgument > 0 ? withArgument : strayAt - 1;
  const rules = [...words.slice(0, start), words.slice(start, strayAt + 1).join(' ')];
  for (const word of words.slice(strayAt + 1))
    rules.push(looksLikeRule(word) ? word : `${rules.pop()} ${word}`);
  return rules.filter((rule, at) => at <= start || rule.startsWith('-'));
}
