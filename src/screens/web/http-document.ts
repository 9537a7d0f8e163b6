/** Serves HTML documents over HTTP, and rejects all other requests. The WebSocket side is in web-server.ts. */

import { once } from 'node:events';
import type { IncomingMessage, RequestListener, Server } from 'node:http';
import { type AddressInfo, isIP } from 'node:net';
import { LetoError } from '../../core/base/index.ts';
import { formatAddress, isWildcard } from '../../core/control/index.ts';
import { startListening, whyPortIsTaken } from '../../node/platform/index.ts';
import type { PageDocument } from './page-html.ts';

export interface DocumentAt {
  readonly document: PageDocument;
  readonly path: string;
  /** Further documents that `document` links to, keyed by query string, such as `?name`. */
  readonly linked?: Readonly<Record<string, PageDocument>> | undefined;
  /** The name or address at which the server listens. */
  readonly host: string;
}

export function answerWith({ document, path, linked = {}, host }: DocumentAt): RequestListener {
  const all = Object.entries({ ...linked, '': document });
  const documents = new Map(all.map(([query, one]) => [path + query, one]));
  return (request, response) => {
    const answer = refusalOf(request, host) ?? documents.get(request.url ?? '') ?? notFound;
    if ('status' in answer) {
      response.writeHead(answer.status, { 'content-type': 'text/plain', connection: 'close' });
      response.end(answer.text);
      return;
    }
    const { html, policy } = answer;
    response.writeHead(200, {
      'content-type': 'text/html; charset=utf-8',
      'content-security-policy': `${policy}; frame-ancestors 'none'`,
      // No keep-alive: idle connections would use up the connection limit when a whole class opens the page.
      connection: 'close',
      'cache-control': 'no-store',
      'referrer-policy': 'no-referrer',
      'x-content-type-options': 'nosniff',
      'cross-origin-opener-policy': 'same-origin',
      'cross-origin-resource-policy': 'same-origin',
    });
    response.end(request.method === 'HEAD' ? undefined : html);
  };
}

interface Refusal {
  readonly status: number;
  readonly text: string;
}

const notFound: Refusal = { status: 404, text: 'there is nothing at this address' };

function refusalOf(request: IncomingMessage, host: string): Refusal | null {
  if (!isOwnRequest(request, host)) {
    return { status: 403, text: 'open the address that leto-cluster printed' };
  }
  if (request.method !== 'GET' && request.method !== 'HEAD')
    return { status: 405, text: 'use GET' };
  return null;
}

/**
 * Starts listening, and returns the server's base URL, such as `http://127.0.0.1:8080`.
 * @throws {LetoError} LETO_PORT_TAKEN; LETO_BAD_OPTION if `host` is not an address of this machine
 */
export async function listenOn(http: Server, host: string, port: number): Promise<string> {
  try {
    await startListening(http, { host, port });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const why = whyPortIsTaken(port, code);
    if (why !== null)
      throw new LetoError('LETO_PORT_TAKEN', `${why}; choose another one with --web`);
    const message = `the page cannot listen on ${host}:${port} (${code}); choose another --web-host or --web`;
    throw new LetoError('LETO_BAD_OPTION', message);
  }
  http.on('error', () => {});
  const own = { host, port: (http.address() as AddressInfo).port };
  return `http://${formatAddress(isWildcard(own) ? { ...own, host: '127.0.0.1' } : own)}`;
}

/** A name or an IPv4 address, or an IPv6 address in brackets, and an optional port. */
const hostPattern = /^(?:\[([0-9a-f:.]+)\]|([^\s:@/[\]]+))(?::[0-9]{1,5})?$/;

/**
 * Guards against cross-origin requests and DNS rebinding.
 * True if the Host header is an IP address, `localhost` or `ownHost`, and the Origin header, if any, matches it. Any IP
 * address is allowed, because only names are open to DNS rebinding.
 */
export function isOwnRequest({ headers }: IncomingMessage, ownHost: string): boolean {
  const host = (headers.host ?? '').toLowerCase();
  const [, ipv6, name = ''] = hostPattern.exec(host) ?? [];
  const hostname = ipv6 ?? name;
  const isOwnHost =
    isIP(hostname) > 0 || hostname === 'localhost' || hostname === ownHost.toLowerCase();
  const { origin } = headers;
  return isOwnHost && (origin === undefined || origin.toLowerCase() === `http://${host}`);
}

export async function closeServer(http: Server): Promise<void> {
  const closed = once(http, 'close');
  http.close();
  http.closeAllConnections();
  await closed;
}
