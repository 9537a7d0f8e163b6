/** Authenticates to a node. */

import { type ByteString, toUtf8 } from '../../core/base/index.ts';
import type { RespReply } from './client-connection.ts';

export interface Credentials {
  readonly password: string | null;
  /** The ACL user to log in as. Null or absent for the default user. */
  readonly user?: string | null;
}

/** Sends AUTH. Returns null if there is no user or password. */
export async function logIn(
  { user, password }: Credentials,
  ask: (words: readonly ByteString[]) => Promise<RespReply>,
): Promise<RespReply | null> {
  if (password === null && !user) return null;
  // A user with `nopass` accepts any password.
  return ask(['auth', ...(user ? [toUtf8(user)] : []), toUtf8(password ?? '')]);
}
