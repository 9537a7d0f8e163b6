/** The Redis client for commands typed at the terminal UI's `:` prompt or in the web UI. */

import { LetoError, thrownMessage, toUtf8 } from '../../../../core/base/index.ts';
import type { ClientAccess, ClientLine, ClusterView } from '../../../../core/control/index.ts';
import {
  ClientConnection,
  type Credentials,
  explainRefusal,
  logIn,
  type RespReply,
  tools,
} from '../../../../node/client/index.ts';
import { type LineReply, lineReplyOf } from '../../../../screens/picture/index.ts';

/** How long to wait for a reply, on the cluster's clock, which users can slow. Long enough to elect a new leader. */
const replyTimeoutMs = 15_000;
const tickMs = 500;
/** The connection's timeout in real time. It is very long because the cluster's clock may be stopped. */
const silenceMsMax = 24 * 3_600_000;

type Viewed = { view(): ClusterView };

export type LineAccess = ClientAccess & Pick<Credentials, 'user'>;

/** Sends a typed command line to its node, and returns the replies formatted for display. */
export async function sendCommandToNode(
  cluster: Viewed,
  line: ClientLine,
  access: LineAccess,
): Promise<LineReply> {
  const replies = await repliesToLine(cluster, line, access);
  // After a typed AUTH or HELLO, a refusal concerns another user than that of `access`.
  if (line.commands.some(([name = '']) => /^(auth|hello)$/i.test(name)))
    return lineReplyOf(replies);
  const explained = (reply: RespReply) =>
    reply.type === 'error'
      ? { ...reply, text: explainRefusal(reply.text, access, tools.commandLine) ?? reply.text }
      : reply;
  return lineReplyOf(replies.map(explained));
}

/**
 * Sends the Redis commands that the user typed to the chosen node, after AUTH if there is a user or a password.
 * @throws {LetoError} LETO_NODE_STATE when the node does not answer; the commands may still take effect
 */
export async function repliesToLine(
  cluster: Viewed,
  { node: name, commands }: ClientLine,
  access: LineAccess,
): Promise<readonly RespReply[]> {
  const { tls } = access;
  const node = cluster.view().nodes.find(({ id }) => id === name);
  if (!node || node.respPort === null) throw nodeUnreachableError(name, 'it has no RESP port yet');
  if (node.tls && !tls) throw nodeUnreachableError(name, 'it speaks TLS; use redis-cli --tls');
  try {
    const endpoint = {
      host: node.host,
      port: node.respPort,
      tls: tls ? (await import('../../../../node/runtime/index.ts')).toTlsDialOptions(tls) : null,
    };
    const connection = await ClientConnection.open(endpoint, silenceMsMax);
    return await inClusterTime(cluster, connection, logInAndSend(connection, access, commands));
  } catch (error) {
    throw nodeUnreachableError(name, thrownMessage(error));
  }
}

async function logInAndSend(
  connection: ClientConnection,
  access: LineAccess,
  commands: ClientLine['commands'],
): Promise<readonly RespReply[]> {
  if (!access.user) {
    // Send the commands even if the default user is refused, because they may begin with an AUTH of their own.
    const auth = access.password === undefined ? [] : [['AUTH', toUtf8(access.password)]];
    return (await connection.askAll([...auth, ...commands])).slice(auth.length);
  }
  // Await this login. After a refused one, the commands could run as the default user.
  const login = await logIn({ password: null, ...access }, (words) => connection.ask(words));
  return login?.type === 'error' ? [login] : connection.askAll(commands);
}

/**
 * Awaits the replies, then closes the connection. The reply timeout runs on the cluster's clock, which the user may
 * slow or stop. Waiting does not keep the process alive.
 */
function inClusterTime(
  cluster: Viewed,
  connection: ClientConnection,
  replies: Promise<readonly RespReply[]>,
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
  return Promise.race([replies, late]).finally(() => {
    clearInterval(timer);
    connection.close();
  });
}

function nodeUnreachableError(name: string, why: string): LetoError {
  return new LetoError('LETO_NODE_STATE', `${name} does not answer: ${why}`);
}
