/**
 * Finds a member's Redis port by querying its HTTP port, because users of raftd pass the HTTP port to -join. The join
 * itself, with its checks, always uses the Redis port. Both use the same login and TLS settings.
 */

import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { request as requestWithTls } from 'node:https';
import { badOption, jsonFields, LetoError } from '../../../core/base/index.ts';
import {
  type Address,
  formatAddress,
  parseAddress,
  type TlsSettings,
} from '../../../core/control/index.ts';
import { type Credentials, loginAdvice, type Tool } from '../../../node/client/index.ts';
import { toTlsDialOptions } from '../../../node/runtime/index.ts';

/** A member's Redis or HTTP address, with the login and TLS settings to connect to it. */
export interface MemberEndpoint extends Address, Credentials {
  readonly tls: TlsSettings | null;
}

/** The size limit of a /status response, which needs only a few hundred bytes per peer. */
const statusBytesMax = 1024 * 1024;
const answerMsMax = 5000;

/**
 * Asks a member over HTTP for its Redis port, and returns its endpoint with that port. The host is never taken from the
 * response, which could otherwise redirect the password elsewhere.
 * @throws {LetoError} LETO_NODE_STATE for a wrong password, LETO_BAD_OPTION when the server is not a node
 * @throws a plain Error, worth a retry, for a connection failure or HTTP status 429 or 5xx
 */
export async function askForRespPort(
  member: MemberEndpoint,
  tool: Tool,
  signal: AbortSignal,
): Promise<MemberEndpoint> {
  const address = formatAddress(member);
  if (member.user?.includes(':'))
    throw badOption(
      `${address} is an HTTP port, where the name of a user cannot have a colon; give -join the -listen address`,
    );
  const { status, body } = await getStatus(member, signal);
  if (status === 401) {
    const message = `${address} answered with HTTP status 401; ${loginAdvice(member, tool)}`;
    throw new LetoError('LETO_NODE_STATE', message);
  }
  if (status === 429 || status >= 500) throw new Error(`it answered with HTTP status ${status}`);
  const { respPort } = jsonFields(body);
  const resp = status === 200 && typeof respPort === 'number' && parseAddress(`:${respPort}`);
  if (resp) return { ...member, port: resp.port };
  throw badOption(
    `${address} is an HTTP server, but not a leto node (GET /status: ${status}); give -join the -p, ` +
      '-http or -listen address of a member',
  );
}

async function getStatus({ host, port, user, password, tls }: MemberEndpoint, signal: AbortSignal) {
  const options = {
    host,
    port,
    path: '/status',
    // A node always accepts `Host: localhost`, whatever name was used to reach it.
    headers: { host: 'localhost' },
    agent: false,
    signal,
    ...((password !== null || !!user) && { auth: `${user ?? ''}:${password ?? ''}` }),
  };
  const asked = tls ? requestWithTls({ ...options, ...toTlsDialOptions(tls) }) : request(options);
  const silence = new Error(`no reply within ${answerMsMax / 1000} s`);
  const timer = setTimeout(() => asked.destroy(silence), answerMsMax);
  try {
    const [answer] = (await once(asked.on('error', () => {}).end(), 'response')) as [
      IncomingMessage,
    ];
    let body = '';
    for await (const chunk of answer.setEncoding('latin1')) {
      body += chunk;
      if (body.length > statusBytesMax) break;
    }
    return { status: answer.statusCode ?? 0, body };
  } finally {
    clearTimeout(timer);
    asked.destroy();
  }
}
