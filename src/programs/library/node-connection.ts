/** Short connections over which the library itself sends commands to a node. */

import type { ClientAccess, NodeView } from '../../core/control/index.ts';
import { timeoutMsMax } from '../../engines/cluster/index.ts';
import { ClientConnection, logIn } from '../../node/client/index.ts';

/** A node that takes longer to answer counts as stuck. */
export const answerMsMax = 2000;

export type Ask = (...words: string[]) => ReturnType<ClientConnection['ask']>;

/** The `ask` that `use` gets rejects for an error reply. */
export async function withConnection<T>(
  { host, respPort }: NodeView,
  { password, tls }: ClientAccess,
  timeoutMs: number,
  use: (ask: Ask) => Promise<T>,
): Promise<T> {
  const secure = tls ? { ...tls, checkServerIdentity: () => undefined } : null;
  const endpoint = { host, port: respPort ?? 0, tls: secure };
  using connection = await ClientConnection.open(endpoint, Math.min(timeoutMs, timeoutMsMax));
  const ask: Ask = async (...words) => {
    const reply = await connection.ask(words);
    if (reply.type === 'error') throw new Error(reply.text);
    return reply;
  };
  await logIn({ password: password ?? null }, (words) => ask(...words));
  return await use(ask);
}
