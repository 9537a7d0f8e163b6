/**
 * Decides which password the default user has on this node: the configured one, unless an ACL rule overrides it. Logins
 * over RESP and HTTP, reloads and the check of a public port all ask `withPassword`.
 */

import { createHash } from 'node:crypto';
import { type ByteString, toUtf8 } from '../../../core/base/index.ts';
import type { NodeSettings, PasswordOverride } from '../../../core/control/index.ts';
import {
  defaultUserName,
  initialDefaultUser,
  type User,
  usesConfiguredPassword,
} from '../../../core/kv/index.ts';

export type Passwords = Pick<NodeSettings, 'password' | 'passwordAlias'>;

export function sha256(bytes: ByteString): string {
  return createHash('sha256').update(bytes, 'latin1').digest('hex');
}

/** Returns the default user as clients meet it. `stored` is undefined until an ACL rule has changed that user. */
export function withPassword(stored: User | undefined, configured: Passwords): User {
  const user = stored ?? initialDefaultUser;
  if (configured.password === null || !usesConfiguredPassword(user)) return user;
  return { ...user, isOpen: false, passwords: readingsOf(configured).map(sha256) };
}

/** Like `withPassword`, for any user. */
export function userAsMet(name: ByteString, stored: User | undefined, configured: Passwords) {
  return name === defaultUserName ? withPassword(stored, configured) : stored;
}

/** Says how the stored default user conflicts with the configured password. Null if it does not. */
export function overrideOf(
  stored: User | undefined,
  configured: Passwords,
): PasswordOverride | null {
  if (!stored || configured.password === null) return null;
  if (usesConfiguredPassword(stored)) return stored.isOpenByRule === undefined ? 'ignored' : null;
  if (stored.isOpen) return 'open';
  return stored.passwords.length > 0 ? 'otherPasswords' : 'locked';
}

/** Describes the configured password in ACL rules. */
export function passwordRules(configured: Passwords): string {
  const rules = readingsOf(configured).map((reading) => `#${sha256(reading)}`);
  return rules.join(' ') || 'nopass';
}

/**
 * The accepted passwords. There are two if the password file has a BOM or is in UTF-16: its bytes read as plain UTF-8
 * (`password`), and its properly decoded text (`passwordAlias`).
 */
export function readingsOf({ password, passwordAlias }: Passwords): ByteString[] {
  if (password === null) return [];
  return (passwordAlias ? [password, passwordAlias] : [password]).map(toUtf8);
}

/**
 * Extends ACL SETUSER `rules` that remove the default user's configured password. A password file with a BOM or in
 * UTF-16 gives two passwords, raw and decoded, so removing one must remove both. Rules that name both are kept as is.
 */
export function withBothReadings(
  rules: readonly ByteString[],
  configured: Passwords,
): readonly ByteString[] {
  const readings = readingsOf(configured);
  const isNamed = (reading: ByteString) =>
    rules.some(
      (rule) => /^[<>#!]/.test(rule) && [reading, sha256(reading)].includes(rule.slice(1)),
    );
  const other = readings.find((reading) => !isNamed(reading));
  if (other === undefined) return rules;
  const isRemoval = (rule: ByteString) => readings.some((reading) => rule === `<${reading}`);
  // Removing a password that the user lacks is an error, so add `other` (`>`) before removing it (`<`).
  return rules.flatMap((rule) => (isRemoval(rule) ? [rule, `>${other}`, `<${other}`] : [rule]));
}
