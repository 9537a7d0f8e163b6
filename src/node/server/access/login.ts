/** A client's login, and whether a version of an ACL user accepts it. */

import { timingSafeEqual } from 'node:crypto';
import type { ByteString } from '../../../core/base/index.ts';
import {
  defaultUserName,
  initialDefaultUser,
  type User,
  type Users,
  usesConfiguredPassword,
} from '../../../core/kv/index.ts';
import type { RawRequest } from '../../resp/index.ts';
import type { Admission } from './known-users.ts';
import type { UserVersion } from './unconfirmed-users.ts';

/** The name by which the other nodes log in when they forward commands; no user can have it. */
export const nodeUserName = ' node';

/** How a client has logged in. */
export interface Login {
  readonly name: ByteString;
  /** What CLIENT LIST and CLIENT KILL use instead of `name`. Only a node's login has it. */
  readonly shownName?: ByteString;
  /** Tells the client's ACL user apart from one later recreated under the same name; 0 for the default user. */
  readonly birth: number;
  /** Null if the client gave no password. */
  readonly passwordHash: string | null;
  /** True for the default user, if no ACL rule overrode the configured password at the time. */
  readonly isAsConfigured: boolean;
  readonly at: Admission;
}

type Identity = Pick<Login, 'name' | 'birth'>;
export type Credentials = Omit<Login, 'at'>;

/** Returns the user to whom a login belongs in a stored version. Undefined if that user was deleted. */
export function ownUser(stored: UserVersion, { name, birth }: Identity): User | undefined {
  if (name === defaultUserName) return stored ?? initialDefaultUser;
  return stored?.birth === birth ? stored : undefined;
}

export function currentUser(users: Users, login: Identity): User | undefined {
  return ownUser(users.get(login.name), login);
}

/** `user` must have the configured password filled in. */
export function accepts(user: User, login: Credentials): boolean {
  const { passwordHash } = login;
  if (!user.isOn || !ownUser(user, login)) return false;
  return (
    user.isOpen ||
    (passwordHash !== null && user.passwords.some((own) => isSame(own, passwordHash)))
  );
}

/** True if a login was made with the configured password, and `stored` asks for that. Its text may have changed since. */
export function acceptsAsConfigured(stored: UserVersion, { isAsConfigured }: Credentials): boolean {
  const user = stored ?? initialDefaultUser;
  return isAsConfigured && user.isOn && usesConfiguredPassword(user);
}

/** Returns the user as whom AUTH or HELLO logs in. Null for any other request. */
export function loginNameIn([word = '', ...args]: RawRequest): ByteString | null {
  const name = word.toLowerCase();
  if (name === 'auth') return args.length > 1 ? (args[0] ?? '') : defaultUserName;
  if (name !== 'hello') return null;
  // The last AUTH counts, and the word after SETNAME is no option.
  let user: ByteString | null = null;
  for (let at = 0; at < args.length; at++) {
    const option = args[at]?.toLowerCase();
    if (option === 'auth') user = args[at + 1] ?? '';
    at += option === 'auth' ? 2 : Number(option === 'setname');
  }
  return user;
}

export function isSame(a: string, b: string): boolean {
  return (
    a.length === b.length && timingSafeEqual(Buffer.from(a, 'latin1'), Buffer.from(b, 'latin1'))
  );
}
