/** Authenticates to a node. A password file may have two decodings, so the second is tried after WRONGPASS. */

import { type ByteString, toUtf8 } from '../../core/base/index.js';
import type { NodeSettings } from '../../core/control/index.js';
import type { RespReply } from './client-connection.js';

export type Passwords = Pick<NodeSettings, 'password' | 'passwordAlias'>;

/** Returns the reply to the last AUTH, or null when there is no password. */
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
