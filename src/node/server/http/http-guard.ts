/** Guards the HTTP port: rejects cross-site and DNS rebinding requests, and checks passwords and permissions. */

import type { IncomingMessage } from 'node:http';
import { isIPv4 } from 'node:net';
import { isLoopback } from '../../../core/control/index.ts';
import { defaultUserName } from '../../../core/kv/index.ts';
import type { AccessControl } from '../access/access-control.ts';
import { type Caller, unconfirmedText } from '../access/gate.ts';
import type { Login } from '../access/login.ts';
import type { Logins } from '../access/logins.ts';
import { type HttpAnswer, textAnswer } from './http-answer.ts';
import type { HttpRoute } from './http-routes.ts';

export type HttpScheme = 'http' | 'https';

/** A name or an IPv4 address, or an IPv6 address in brackets, and an optional port. */
const hostPattern = /^(?:\[([0-9a-f:.]+)\]|([^\s:@/[\]]+))(?::[0-9]{1,5})?$/i;

const foreignHost = textAnswer(
  403,
  "this Host is not allowed; use the node's IP address or localhost",
);
/** Duplicate Host headers are rejected, because a proxy in front may have used a different one. */
const severalHosts = textAnswer(400, 'send one Host header');
const foreignOrigin = textAnswer(403, 'requests from web pages are not allowed');
const noPassword = textAnswer(401, 'password required; send it as Authorization: Basic or Bearer', {
  'www-authenticate': 'Basic realm="leto-cluster", charset="UTF-8"',
});
const denied = textAnswer(403, 'this user has no permission for that key');
const unconfirmed = textAnswer(503, unconfirmedText);
const tooManyGuesses = textAnswer(
  429,
  'too many wrong passwords from your address; try again later',
);

/** Which Host headers a request may have. */
interface HostRules {
  readonly scheme: HttpScheme;
  /** The hosts that the node listens on or advertises. */
  readonly ownHosts: readonly string[];
  /**
   * True if a DNS rebinding attack would gain nothing from the response, as with /healthz. Any Host header is then
   * accepted, unless the request arrived on a loopback address.
   */
  readonly isHarmless: boolean;
}

/**
 * Returns an error response for a request that a web page may have triggered, or null. DNS rebinding is detected by
 * Host, and other cross-site requests by Origin, or by Sec-Fetch-Site when there is no Origin (as for an image).
 */
export function refuseForeign(
  { headers, headersDistinct, socket }: IncomingMessage,
  rules: HostRules,
): HttpAnswer | null {
  const host = (headers.host ?? '').toLowerCase();
  if ((headersDistinct.host?.length ?? 0) > 1) return severalHosts;
  if (!isOwnHost(host, socket.localAddress, rules)) return foreignHost;
  const { origin, 'sec-fetch-site': site = 'none' } = headers;
  const isOwnOrigin = origin === undefined || origin.toLowerCase() === `${rules.scheme}://${host}`;
  const isOwnSite = site === 'none' || site === 'same-origin';
  return isOwnOrigin && isOwnSite ? null : foreignOrigin;
}

/** Whether `host` names this node. `localAddress` supplies the actual IP when listening on a wildcard address. */
function isOwnHost(host: string, localAddress: string | undefined, rules: HostRules): boolean {
  const [, ipv6, name] = hostPattern.exec(host) ?? [];
  const hostname = ipv6 ?? name;
  if (hostname === undefined) return false;
  if (hostname === 'localhost' || hostname === '::1') return true;
  if (rules.ownHosts.some((own) => own.toLowerCase() === hostname)) return true;
  if (isIPv4(hostname) && hostname.startsWith('127.')) return true;
  const arrival = localAddress?.replace(/^::ffff:(?=\d+\.)/, '');
  if (arrival === undefined || isLoopback({ host: arrival, port: 0 })) return false;
  return hostname === arrival || rules.isHarmless;
}

/**
 * Authenticates a request, and returns its login or an error response. An unknown user name is treated as the default
 * user. The check is delayed for an address that has sent many wrong passwords.
 */
export function loginOf(
  { headers: { authorization = '' }, socket }: IncomingMessage,
  logins: Logins,
): Login | HttpAnswer | Promise<Login | HttpAnswer> {
  const { guesses } = logins;
  const [scheme = '', ...credentials] = authorization.split(' ');
  const given = givenPassword(scheme.toLowerCase(), credentials.join(' '));
  if (given === null) return logins.isOpen ? logins.anonymous : noPassword;
  const [name, password] = given.map((text) => Buffer.from(text).toString('latin1'));
  const named = logins.userOf(name ?? '') ? name : defaultUserName;
  const address = socket.remoteAddress ?? '';
  const check = () => {
    const login = logins.logIn(named ?? '', password ?? '');
    if (login) return login;
    guesses.wrongFrom(address);
    return noPassword;
  };
  const turn = guesses.turnOf(address);
  if (turn !== 'later') return turn === 'now' ? check() : tooManyGuesses;
  // Queue the rate-limited password check. The promise never resolves if the client disconnects first.
  return new Promise((resolve) =>
    guesses.wait(address, { check: () => resolve(check()), isGone: () => socket.destroyed }),
  );
}

/** Returns the refusal of a request that the ACL rules do not allow at this moment, otherwise null. */
export function refuseDenied(
  access: AccessControl,
  login: Login,
  route: HttpRoute,
): HttpAnswer | null {
  const verdict = access.gate.judge(callerOf(access, login), requestOf(route));
  if (verdict.type === 'allow') return null;
  if (verdict.reason === 'noLogin') return noPassword;
  return verdict.reason === 'unconfirmed' ? unconfirmed : denied;
}

/** Like `refuseDenied`, but first waits a moment if the node has yet to confirm the rules that allow the request. */
export async function refuseOnceConfirmed(
  access: AccessControl,
  login: Login,
  route: HttpRoute,
): Promise<HttpAnswer | null> {
  await new Promise<void>((proceed) => {
    const verdict = access.gate.judge(callerOf(access, login), requestOf(route), { proceed });
    if (verdict.type !== 'wait') proceed();
  });
  return refuseDenied(access, login, route);
}

/** Unlike a connection, an HTTP request does not stay logged in when an ACL rule replaces its password. */
function callerOf({ known, logins }: AccessControl, login: Login): Caller {
  return { login, isAuthenticated: !known.hasUsers || logins.isValid(login), forwarded: null };
}

/** Returns the Redis command whose permission a route needs, if any. */
function requestOf(route: HttpRoute): readonly string[] {
  if (route.type !== 'get' && route.type !== 'set' && route.type !== 'delete') return [];
  return [route.type === 'delete' ? 'del' : route.type, route.key];
}

/** Parses Basic or Bearer credentials into a user name (empty for Bearer) and a password. Null for other schemes. */
function givenPassword(scheme: string, credentials: string): readonly [string, string] | null {
  if (scheme === 'bearer') return ['', Buffer.from(credentials, 'latin1').toString('utf8')];
  if (scheme !== 'basic') return null;
  const [name = '', ...password] = Buffer.from(credentials, 'base64').toString('utf8').split(':');
  return [name, password.join(':')];
}
