/** Reads a key on one particular node, whatever its follower mode. */

import type { ByteString } from '../../core/base/index.ts';
import type { RespReply } from './client-connection.ts';

/**
 * Sends a read. If the node redirects it, sends READONLY and the read again. READONLY is not sent up front, because it is
 * an error in every other follower mode, and not every user may send it.
 */
export async function readWithoutRedirect(
  read: readonly ByteString[],
  ask: (words: readonly ByteString[]) => Promise<RespReply>,
): Promise<RespReply> {
  const reply = await ask(read);
  if (reply.type !== 'error' || !reply.text.startsWith('MOVED')) return reply;
  const allowed = await ask(['readonly']);
  return allowed.type === 'error' ? allowed : ask(read);
}
