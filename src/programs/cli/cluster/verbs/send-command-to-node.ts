/** The client behind the `:` line of the terminal UI and the command line of the page. */

import { LetoError, thrownMessage, toUtf8 } from '../../../../core/base/index.js';
import type { ClientAccess, ClientLine, ClusterView } from '../../../../core/control/index.js';
import { ClientConnection, type RespReply } from '../../../../node/client/index.js';
import { type LineReply, lineReplyOf } from '../../../../screens/picture/index.js';

/** How long to wait for the replies, in the time of the cluster: as long as a write may wait for a new leader. */
const replyTimeoutMs = 15_000;
const tickMs = 500;
/** In real time, which also passes while the cluster's is stopped. */
const silenceMsMax = 24 * 3_600_000;

type Viewed = { view(): ClusterView };

/** Sends a line as `repliesToLine` does, and returns what is shown for it. */
export async function sendCommandToNode(
  cluster: Viewed,
  line: ClientLine,
  access: ClientAccess,
): Promise<LineReply> {
  return lineReplyOf(await repliesToLine(cluster, line, access));
}

/**
 * Sends a line to its node's RESP port, after AUTH when there is a password.
 * @throws {LetoError} LETO_NODE_STATE when the node does not answer; the commands may still happen
 */
export async function repliesToLine(
  cluster: Viewed,
  { node: name, commands }: ClientLine,
  { password, tls }: ClientAccess,
): Promise<readonly RespReply[]> {
  const node = cluster.view().nodes.find(({ id }) => id === name);
  if (!node || node.respPort === null) throw nodeUnreachableError(name, 'it has no RESP port yet');
  if (node.tls && !tls) throw nodeUnreachableError(name, 'it speaks TLS; use redis-cli --tls');
  const auth = password === undefined ? [] : [['AUTH', toUtf8(password)]];
  try {
    const endpoint = {
      host: node.host,
      port: node.respPort,
      tls: tls ? (await import('../../../../node/runtime/index.js')).toTlsDialOptions(tls) : null,
    };
    const connection = await ClientConnection.open(endpoint, silenceMsMax);
    const replies = await inClusterTime(cluster, connection, [...auth, ...commands]);
    return replies.slice(auth.length);
  } catch (error) {
    throw nodeUnreachableError(name, thrownMessage(error));
  }
}

/** Asks and closes. The wait lasts longer while time is slow, and does not keep a program that was quit alive. */
function inClusterTime(
  cluster: Viewed,
  connection: ClientConnection,
  commands: ClientLine['commands'],
): Promise<readonly RespReply[]> {
  let timer: NodeJS.Timeout;
  const late = new Promise<never>((_, reject) => {
    let waitedMs = 0;
    timer = setInterval(() => {
      waitedMs += tickMs * Math.min(1, cluster.view().speed);
      if (waitedMs >= replyTimeoutMs)
        reject(new Error(`no reply within ${replyTimeoutMs / 1000} s`));
    }, tickMs).unref();
  });
  connection.unref();
  return Promise.race([connection.askAll(commands), late]).finally(() => {
    clearInterval(timer);
    connection.close();
  });
}

function nodeUnreachableError(name: string, why: string): LetoError {
  return new LetoError('LETO_NODE_STATE', `${name} does not answer: ${why}`);
}
