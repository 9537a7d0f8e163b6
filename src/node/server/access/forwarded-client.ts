/**
 * How the leader checks the commands that another node forwards, since that node may have missed ACL changes.
 *
 * The node says how its client has logged in, and sends a digest of that user's permissions. The leader checks the login
 * once. It checks each command only while its own digest for the user differs. After a refusal the node catches up, and
 * gives the client the error.
 */

import {
  defaultUserName,
  findCommand,
  initialDefaultUser,
  transactionWords,
  type User,
  type Users,
} from '../../../core/kv/index.ts';
import type { RawRequest } from '../../resp/index.ts';
import { effectiveUser, type Passwords, sha256, withPassword } from './default-password.ts';
import {
  accepts,
  acceptsAsConfigured,
  type Credentials,
  currentUser,
  type Login,
} from './login.ts';

/** The client whose commands arrive on a connection from another node. */
export interface ForwardedClient {
  /** Its password hash is disguised. */
  readonly login: Credentials;
  /** The digest of its permissions on the other node. */
  readonly digest: string;
  /** Once one command is refused, so are all later ones, to keep their order. */
  isRefused: boolean;
}

/** How claims spell the admissions that have no time. */
const timeWords = { inTime: '-Infinity', provisional: 'Infinity' };

/** Users and logins are immutable, so what is derived from them can be cached. */
const digests = new WeakMap<User, string>();
const claims = new WeakMap<
  Login,
  { user: User; secret: string; isAnonymous: boolean; text: string }
>();

export function permissionsDigest(user: User): string {
  const { commands, keys, channels, selectors } = user;
  const digest = digests.getOrInsertComputed(user, () =>
    sha256(JSON.stringify([commands, keys, channels, selectors])),
  );
  return digest;
}

/** Claims may travel unencrypted, so the hash of a password is disguised with the secret in the log. */
function disguised(passwordHash: string, { secret }: Users): string {
  return sha256(secret + passwordHash);
}

/** Describes a client to the leader, in words that are separated by spaces. `readClaims` reads them. */
export function claimsOf(login: Login, users: Users, { password }: Passwords): string {
  const user = currentUser(users, login) ?? initialDefaultUser;
  const { secret } = users;
  const isAnonymous = password === null && login.isAsConfigured;
  const known = claims.get(login);
  if (known?.user === user && known.secret === secret && known.isAnonymous === isAnonymous)
    return known.text;
  const text = [
    login.name,
    login.birth,
    permissionsDigest(user),
    typeof login.at === 'string' ? timeWords[login.at] : login.at.logTimeMs,
    login.passwordHash === null || secret === '' ? 'none' : disguised(login.passwordHash, users),
    login.isAsConfigured ? 'configured' : 'acl',
    ...(isAnonymous ? ['anonymous'] : []),
  ].join(' ');
  claims.set(login, { user, secret, isAnonymous, text });
  return text;
}

/** Returns the state of a connection from another node, given that node's claims about its client. */
export function readClaims(
  [name = '', birth, digest = '', time, passwordHash = '', source, anonymous]: RawRequest,
  users: Users,
  configured: Passwords,
): { readonly forwarded: ForwardedClient; readonly isAuthenticated: boolean } {
  const login = {
    name,
    birth: Number(birth),
    passwordHash,
    isAsConfigured: source === 'configured',
  };
  const versions =
    time === timeWords.provisional ? [users.get(name)] : users.versionsSince(name, Number(time));
  const wasValid = versions.some((stored) => {
    if (acceptsAsConfigured(stored, login)) return true;
    const user = effectiveUser(name, stored, configured);
    const passwords = user?.passwords.map((hash) => disguised(hash, users)) ?? [];
    return user !== undefined && accepts({ ...user, passwords }, login);
  });
  // The other node may have been started without the password, which must not be a way around ours.
  const { isOn, isOpen } = withPassword(users.get(defaultUserName), configured);
  const needsPassword = configured.password !== null && !(isOn && isOpen);
  return {
    forwarded: { login, digest, isRefused: time !== timeWords.inTime && !wasValid },
    isAuthenticated: !(needsPassword && anonymous === 'anonymous'),
  };
}

/** What a node sends on its own behalf. */
const setupPattern = /^(raft session|raft follower|client id)$/;

/** Returns the requests for which a client needs permission, given the words that its node runs or forwards for them. */
export function requestsBehind(words: RawRequest): RawRequest[] {
  const [name = '', ...args] = words;
  const parts = transactionWords(name, args);
  if (parts) return [['exec'], ...parts.map(requestBehind)];
  if (name !== 'raft' && name !== 'client') return [requestBehind(words)];
  if (setupPattern.test(`${name} ${args[0]}`)) return [];
  if (name === 'client') return [words];
  // Two commands lead to a transfer, and the words do not say which one the client has sent.
  return args[0] === 'transfer' ? transferRequests : [args];
}

const transferRequests = ['cluster', 'sentinel'].map((name) => [name, 'failover']);

/** Translates an internal command back to the one that a client sends for it. */
export function requestBehind(words: RawRequest): RawRequest {
  const [name = '', ...args] = words;
  const spec = findCommand(name);
  // No node nests transactions. A nested one keeps its internal name, which a restricted user may not run.
  if (!spec?.internalTo || spec.internalTo === 'EXEC') return words;
  // `onBehalfOf` puts the user's name before the words of a script.
  return spec.runsScript ? args.slice(1) : [...spec.internalTo.toLowerCase().split(' '), ...args];
}
