/** Authenticates to a node. A password file with a BOM or in UTF-16 can be decoded in two ways, so both are tried. */

import { type ByteString, toUtf8 } from '../../core/base/index.js';
import type { NodeSettings } from '../../core/control/index.js';
import type { RespReply } from './client-connection.js';

export type Passwords = Pick<NodeSettings, 'password' | 'passwordAlias'>;

/** Sends AUTH with `password`, then with `passwordAlias` on WRONGPASS. Returns null if no password is set. */
export async function logIn(
  { password, passwordAlias }: Passwords,
  ask: (words: readonly ByteString[]) => Promise<RespReply>,
): Promise<RespReply | null> {
  if (password === null) return null;
  const auth = (text: string) => ask(['auth', toUtf8(text)]);
  const reply = await auth(password);
  const isWrong = reply.type === 'error' && reply.text.startsWith('WRONGPASS');
  return isWrong && passwordAlias ? auth(passwordAlias) : reply;
}
