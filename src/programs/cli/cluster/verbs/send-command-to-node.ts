/** The Redis client of the terminal UI and the web UI. */

import { LetoError } from '../../../../core/base/index.ts';
import type {
  ClientAccess,
  ClientLine,
  ClusterView,
  Connect,
} from '../../../../core/control/index.ts';
import {
  type Credentials,
  type RespReply,
  TypedConnection,
} from '../../../../node/client/index.ts';
import { type LineReply, lineReplyOf } from '../../../../screens/picture/index.ts';

/** How long to wait for a reply, on the cluster's clock, which users can slow. Long enough to elect a new leader. */
const replyTimeoutMs = 15_000;
const tickMs = 500;

type Viewed = { view(): ClusterView };

export type LineAccess = ClientAccess & Pick<Credentials, 'user'>;

/** Returns the function that connects to a node, and logs in if there is a user or a password. */
export function connectorOf(cluster: Viewed, access: LineAccess): Connect {
  const { tls, user = null, password = null } = access;
  const find = async (name: string) => {
    const node = cluster.view().nodes.find(({ id }) => id === name);
    if (!node || node.respPort === null) throw new Error('it has no RESP port yet');
    if (node.tls && !tls) throw new Error('it speaks TLS; use redis-cli --tls');
    return {
      host: node.host,
      port: node.respPort,
      tls: tls ? (await import('../../../../node/runtime/index.ts')).toTlsDialOptions(tls) : null,
    };
  };
  return (node, listener) => new TypedConnection(() => find(node), { user, password }, listener);
}

/**
 * Sends a line on a connection of its own, so that it cannot fall into a user's transaction. The reply timeout runs on
 * the cluster's clock, which the user may slow or stop. Waiting does not keep the process alive.
 * @throws {LetoError} LETO_NODE_STATE when the node does not answer; the commands may still take effect
 */
export async function sendCommandToNode(
  cluster: Viewed,
  line: ClientLine,
  connect: Connect,
): Promise<LineReply> {
  const { promise, resolve, reject } = Promise.withResolvers<readonly RespReply[]>();
  const onLost = (why: string) =>
    reject(new LetoError('LETO_NODE_STATE', `${line.node} does not answer: ${why}`));
  const replies: RespReply[] = [];
  const connection = connect(line.node, {
    onLost,
    onArrivals: (arrivals) => {
      for (const { kind, reply } of arrivals) if (kind === 'answer') replies.push(reply);
      if (replies.length === line.commands.length) resolve(replies);
    },
  });
  connection.send(line);
  let waitedMs = 0;
  const timer = setInterval(() => {
    waitedMs += tickMs * Math.min(1, cluster.view().speed);
    if (waitedMs >= replyTimeoutMs) onLost(`no reply within ${replyTimeoutMs / 1000} s`);
  }, tickMs).unref();
  try {
    return lineReplyOf(await promise);
  } finally {
    clearInterval(timer);
    connection.close();
  }
}
