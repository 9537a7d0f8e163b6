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

export type Passwords = Pick<NodeSettings, 'password'>;

export function sha256(bytes: ByteString): string {
  return createHash('sha256').update(bytes, 'latin1').digest('hex');
}

/** Returns the default user as clients meet it. `stored` is undefined until an ACL rule has changed that user. */
export function withPassword(stored: User | undefined, configured: Passwords): User {
  const user = stored ?? initialDefaultUser;
  if (configured.password === null || !usesConfiguredPassword(user)) return user;
  return { ...user, isOpen: false, passwords: [sha256(toUtf8(configured.password))] };
}

/** Like `withPassword`, for any user. */
export function effectiveUser(name: ByteString, stored: User | undefined, configured: Passwords) {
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
export function passwordRules({ password }: Passwords): string {
  return password === null ? 'nopass' : `#${sha256(toUtf8(password))}`;
}
