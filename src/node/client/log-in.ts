/** Authenticates to a node. A password file with a BOM or in UTF-16 can be decoded in two ways, so both are tried. */

import { type ByteString, toUtf8 } from '../../core/base/index.ts';
import type { NodeSettings } from '../../core/control/index.ts';
import type { RespReply } from './client-connection.ts';

export interface Credentials extends Pick<NodeSettings, 'password' | 'passwordAlias'> {
  /** The ACL user to log in as. Null or absent for the default user. */
  readonly user?: string | null;
}

/** Sends AUTH with `password`, then with `passwordAlias` on WRONGPASS. Returns null if there is no user or password. */
export async function logIn(
  { user, password, passwordAlias }: Credentials,
  ask: (words: readonly ByteString[]) => Promise<RespReply>,
): Promise<RespReply | null> {
  if (password === null && !user) return null;
  const auth = (text: string) => ask(['auth', ...(user ? [toUtf8(user)] : []), toUtf8(text)]);
  // A user with `nopass` accepts any password.
  const reply = await auth(password ?? '');
  const isWrong = reply.type === 'error' && reply.text.startsWith('WRONGPASS');
  return isWrong && passwordAlias ? auth(passwordAlias) : reply;
}
