/**
 * Decides which requests reach the page: none that another web page may have caused, and none with a
 * name that somebody pointed to this machine. Tokens are in web-tokens.ts.
 */

import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';

/** A name or an IPv4 address, or an IPv6 address in brackets, and an optional port. */
const hostPattern = /^(?:\[([0-9a-f:.]+)\]|([^\s:@/[\]]+))(?::[0-9]{1,5})?$/;

/**
 * True for a request that names this server by an address, by `localhost` or by `ownHost`, and that comes
 * from no page of another origin. An address cannot be pointed elsewhere, as a name can.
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
