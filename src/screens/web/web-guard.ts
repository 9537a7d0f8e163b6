/** Rejects cross-origin requests and DNS rebinding. Token checks are in web-tokens.ts. */

import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';

/** A name or an IPv4 address, or an IPv6 address in brackets, and an optional port. */
const hostPattern = /^(?:\[([0-9a-f:.]+)\]|([^\s:@/[\]]+))(?::[0-9]{1,5})?$/;

/**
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
