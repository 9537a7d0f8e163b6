/** Connects and logs in to a remote cluster member, and turns failures into messages for users of `attach`. */

import type { ConnectionOptions } from 'node:tls';
import { thrownMessage } from '../../core/base/index.ts';
import type { Address } from '../../core/control/index.ts';
import {
  ClientConnection,
  ConnectionClosed,
  type Credentials,
  explainRefusal,
  logIn,
  type RespReply,
  tools,
} from '../../node/client/index.ts';

export interface MemberAccess extends Credentials {
  readonly tls: ConnectionOptions | null;
}

/** The server answered, but rejected us or is not a member of this cluster. A retry is unlikely to help. */
export class MemberRefusal extends Error {}

export async function connectToMember(
  address: Address,
  access: MemberAccess,
  replyMsMax: number,
  signal?: AbortSignal,
): Promise<ClientConnection> {
  const endpoint = { ...address, tls: access.tls };
  const connection = await ClientConnection.open(endpoint, replyMsMax, signal);
  try {
    const reply = await logIn(access, (words) => connection.ask(words));
    if (reply?.type === 'error') throw refusalOfReply(reply.text, access);
    return connection;
  } catch (error) {
    connection.close();
    throw error;
  }
}

/**
 * Sends the commands of a poll. A named user must be allowed all of them, because the screen would silently lack what it
 * is denied. The default user is let off, so that restricting it for applications does not end `attach`.
 * @throws {MemberRefusal} or the error of the connection
 */
export async function poll(
  connection: ClientConnection,
  access: MemberAccess,
  commands: readonly (readonly string[])[],
): Promise<readonly RespReply[]> {
  const replies = await connection.askAll(commands);
  for (const reply of access.user ? replies : [])
    if (reply.type === 'error' && reply.text.startsWith('NOPERM'))
      throw refusalOfReply(reply.text, access);
  return replies;
}

const refusals: readonly (readonly [reply: RegExp, words: string])[] = [
  [/^ERR AUTH/, 'it has no password; leave out --password-file'],
  [/^ERR unknown command/, 'it is a Redis server, but not a leto node'],
];

const replyCharsMax = 200;

/** Converts a RESP error reply to an Error, or to a `MemberRefusal` with advice if the reply is a known one. */
export function refusalOfReply(text: string, access: MemberAccess): Error {
  const words =
    explainRefusal(printableReply(text), access, tools.watch) ??
    refusals.find(([reply]) => reply.test(text))?.[1];
  return words ? new MemberRefusal(words) : new Error(`it answered ${printableReply(text)}`);
}

export function printableReply(text: string): string {
  return text.slice(0, replyCharsMax).replace(/[^ -~]/g, '?');
}

const causes: readonly (readonly [code: RegExp, words: string])[] = [
  [/^ECONNREFUSED$/, 'nothing listens there'],
  [/^(ENOTFOUND|EAI_AGAIN)$/, 'its host name is unknown here'],
  [/^E(HOST|NET)UNREACH$/, 'there is no route to it'],
  [
    /WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG/,
    'it does not use TLS; leave out the --tls options',
  ],
  [/ALERT/, 'it refused the certificate of --tls-cert'],
  [/^CERT_(HAS_EXPIRED|NOT_YET_VALID)$/, 'its certificate is not valid at this time'],
  [/CERT|SIGNATURE/, 'its certificate is not signed by the CA of --tls-ca'],
];

/** Explains why a node is unreachable. `hasWorked` means that it answered earlier, which makes a bad setup unlikely. */
export function describeFailure(error: unknown, { tls }: MemberAccess, hasWorked: boolean): string {
  const { code = '' } = error as NodeJS.ErrnoException;
  const cause = causes.find(([pattern]) => pattern.test(code))?.[1];
  if (cause) return cause;
  const isClosed = error instanceof ConnectionClosed;
  if (isClosed && error.foreignStart?.startsWith('HTTP/')) {
    return 'this is an HTTP port; give the -listen address of the node';
  }
  // A host with several addresses, such as localhost, fails with a code and an empty message.
  if (!isClosed && code !== 'ECONNRESET') return thrownMessage(error).trim() || code;
  if (hasWorked) return 'the connection closed or timed out';
  const advice = tls
    ? 'that it uses TLS and trusts the CA of --tls-cert'
    : 'whether it needs --tls-cert, --tls-key and --tls-ca';
  return `it hung up or stayed silent; check that this is its -listen address, and ${advice}`;
}
