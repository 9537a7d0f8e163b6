/**
 * How the leader checks the commands that another node forwards, since that node may have missed ACL changes.
 *
 * The node says how its client has logged in, and sends a digest of that user's permissions. The leader checks the login
 * once. It checks each command only while its own digest for the user differs. After a refusal the node catches up, and
 * gives the client the error.
 */

import type { ByteString } from '../../../core/base/index.js';
import {
  defaultUserName,
  findCommand,
  initialDefaultUser,
  mayDoAll,
  transactionWords,
  type User,
  type Users,
} from '../../../core/kv/index.js';
import type { RawRequest } from '../../resp/index.js';
import { type Passwords, sha256, withPassword } from './default-password.js';
import type { Login } from './logins.js';
import { accepts, acceptsAsConfigured, type Credentials, currentUser } from './logins.js';

/** Users and logins are immutable, so what is derived from them can be cached. */
const digests = new WeakMap<User, string>();
const claims = new WeakMap<
  Login,
  { user: User; secret: string; isAnonymous: boolean; text: string }
>();

function permissionsDigest(user: User): string {
  const { commands, keys, channels, selectors } = user;
  const digest = digests.get(user) ?? sha256(JSON.stringify([commands, keys, channels, selectors]));
  digests.set(user, digest);
  return digest;
}

/** MONITOR and logs show the claims, so the hash of a password is disguised with the nodes' secret, or left out. */
function disguised(passwordHash: string | null, secret: ByteString): string {
  return passwordHash === null || secret === '' ? 'none' : sha256(secret + passwordHash);
}

/** Describes a client to the leader, in words that are separated by spaces. `ForwardedClient` reads them. */
export function claimsOf(login: Login, users: Users, isAnonymous: boolean): string {
  const user = currentUser(users, login) ?? initialDefaultUser;
  const { secret } = users;
  const known = claims.get(login);
  if (known?.user === user && known.secret === secret && known.isAnonymous === isAnonymous)
    return known.text;
  const text = [
    login.name,
    login.birth,
    permissionsDigest(user),
    login.at.logTimeMs,
    disguised(login.passwordHash, secret),
    login.isAsConfigured ? 'configured' : 'acl',
    ...(isAnonymous ? ['anonymous'] : []),
  ].join(' ');
  claims.set(login, { user, secret, isAnonymous, text });
  return text;
}

/** The client whose commands arrive on a connection from another node. */
export class ForwardedClient {
  /** Its password hash is disguised. */
  readonly login: Credentials;
  /** True if the other node let the client in because it is configured with no password. */
  readonly isAnonymous: boolean;
  readonly #loginTimeMs: number;
  readonly #digest: string;
  /** This node's version of the user, if that may forbid what the other node has allowed. */
  changedUser: User | null = null;
  /** Once one command is refused, so are all later ones, to keep their order. */
  isRefused = false;

  constructor([
    name = '',
    birth,
    digest = '',
    timeMs,
    passwordHash = '',
    source,
    anonymous,
  ]: RawRequest) {
    this.login = {
      name,
      birth: Number(birth),
      passwordHash,
      isAsConfigured: source === 'configured',
    };
    this.isAnonymous = anonymous === 'anonymous';
    this.#loginTimeMs = Number(timeMs);
    this.#digest = digest;
  }

  /** True if the login was valid when it was made, or has been valid since. */
  hasValidLogin(users: Users, configured: Passwords): boolean {
    const { login } = this;
    if (this.#loginTimeMs === -Infinity) return true;
    return users.versionsSince(login.name, this.#loginTimeMs).some((stored) => {
      if (acceptsAsConfigured(stored, login)) return true;
      const user = login.name === defaultUserName ? withPassword(stored, configured) : stored;
      const passwords = user?.passwords.map((hash) => sha256(users.secret + hash)) ?? [];
      return user !== undefined && accepts({ ...user, passwords }, login);
    });
  }

  /** Call at first, and whenever the users have changed. */
  follow(users: Users): void {
    const user = currentUser(users, this.login);
    this.isRefused ||= !user;
    this.changedUser =
      user && !mayDoAll(user) && permissionsDigest(user) !== this.#digest ? user : null;
  }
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
