/**
 * The default user, whose password is the one that each node is configured with until an ACL rule sets or removes one.
 * The replicated state records only which of the two holds. node/server/access/default-password.ts fills in the password.
 *
 * If the state held the configured password, the settings and the state could both claim to know it.
 */

import type { ByteString } from '../../base/index.ts';
import type { RuleSet } from '../rule-sets.ts';
import { newUser, type User, withRule } from './user.ts';

/** The user for clients that do not authenticate with a user name. */
export const defaultUserName = 'default';

/** The ACL rule that gives the default user the configured password again. */
export const configuredPasswordRule = 'configpass';

/** The ACL rules that describe the default user of a new cluster, apart from its password. */
const initialRules = ['on', '~*', '&*', '+@all'];

/** The ACL rules that turn the default user on and give it all permissions. Its passwords and selectors stay. */
export const restoringRules: readonly string[] = initialRules;

/**
 * True unless an ACL rule has overridden the configured password. Before rule set 5, `nopass` may have been copied from a
 * node without a password, so it does not count as an override. An old log entry shows which it was, but an old snapshot does
 * not, and nodes must agree whichever of the two they start from.
 */
export function usesConfiguredPassword({ isOpen, isOpenByRule }: User): boolean {
  return isOpen && !isOpenByRule;
}

/** The default user before any ACL rule has changed it. */
export const initialDefaultUser: User = [...initialRules, 'nopass'].reduce(
  withRule,
  newUser(defaultUserName, 0),
);

/**
 * Applies ACL rules to the default user, which is `stored`, or else new with the creation number `birth`. `password` holds
 * the rules, such as `#<hash>`, that describe the configured password of the node that received the command.
 */
export function defaultUserWith(
  stored: User | undefined,
  birth: number,
  rules: readonly ByteString[],
  password: ByteString,
  { keepsConfiguredPassword }: RuleSet,
): User {
  const passwordRules = password.match(/\([^)]*\)|\S+/g) ?? [];
  if (keepsConfiguredPassword) {
    const first = stored ?? { ...initialDefaultUser, birth, isOpenByRule: false };
    return rules.reduce((user, rule) => withDefaultRule(user, rule, passwordRules), first);
  }
  const copied = () =>
    [...initialRules, ...passwordRules].reduce(withRule, newUser(defaultUserName, birth));
  return rules.reduce(withRule, stored ?? copied());
}

function withDefaultRule(user: User, rule: ByteString, passwordRules: readonly ByteString[]): User {
  const word = rule.toLowerCase();
  const { isOpenByRule, ...unmarked } = user;
  if (word === 'nopass' || word === configuredPasswordRule)
    return { ...withRule(user, 'nopass'), isOpenByRule: word === 'nopass' };
  // As in Redis, adding or removing one password starts from the passwords that work now.
  const startsFromConfigured = /^[#!]/.test(rule) && usesConfiguredPassword(user);
  const changed = [...(startsFromConfigured ? passwordRules : []), rule].reduce(withRule, unmarked);
  return isOpenByRule !== undefined && changed.isOpen ? { ...changed, isOpenByRule } : changed;
}
