/** Logs clients in. What they may do afterwards is up to the gate. */

import type { ByteString } from '../../../core/base/index.ts';
import {
  defaultUserName,
  initialDefaultUser,
  type User,
  usesConfiguredPassword,
} from '../../../core/kv/index.ts';
import { effectiveUser, type Passwords, sha256 } from './default-password.ts';
import type { KnownUsers } from './known-users.ts';
import { accepts, type Login, nodeUserName } from './login.ts';
import { PasswordGuesses } from './password-guesses.ts';
import type { PeerLogin } from './peer-login.ts';

export class Logins {
  readonly guesses = new PasswordGuesses(() => performance.now());
  readonly #known: KnownUsers;
  readonly #configured: Passwords;
  readonly #peers: PeerLogin;

  constructor(known: KnownUsers, configured: Passwords, peers: PeerLogin) {
    this.#known = known;
    this.#configured = configured;
    this.#peers = peers;
  }

  /** Looks up a user. The default user always exists, even if it has never been stored. */
  userOf(name: ByteString): User | undefined {
    return effectiveUser(name, this.#known.users.get(name), this.#configured);
  }

  /** True when new clients need no password. */
  get isOpen(): boolean {
    return this.isValid(this.anonymous);
  }

  /** The login of a client that gives no password. It is valid only if `isOpen`. */
  get anonymous(): Login {
    return this.#newLogin(defaultUserName, null);
  }

  /** Checks the name and password of a user, or of another node. Returns null if they are wrong. */
  logIn(name: ByteString, password: ByteString): Login | null {
    if (name === nodeUserName) return this.#peers.accepts(password) ? this.#nodeLogin : null;
    const login = this.#newLogin(name, sha256(password));
    return this.isValid(login) ? login : null;
  }

  /** True if a new client could log in like this now. */
  isValid(login: Login): boolean {
    const user = this.userOf(login.name);
    return user !== undefined && accepts(user, login);
  }

  /** `(superuser)` is Redis's name for unrestricted clients. Without ACL users, every client is `default`. */
  get #nodeLogin(): Login {
    const shownName = this.#known.hasUsers ? '(superuser)' : defaultUserName;
    const credentials = { name: nodeUserName, birth: 0, passwordHash: null, isAsConfigured: false };
    return { ...credentials, shownName, at: 'inTime' };
  }

  #newLogin(name: ByteString, passwordHash: string | null): Login {
    const stored = this.#known.users.get(name);
    const isDefault = name === defaultUserName;
    const birth = isDefault ? 0 : (stored?.birth ?? 0);
    const isAsConfigured = isDefault && usesConfiguredPassword(stored ?? initialDefaultUser);
    return { name, birth, passwordHash, isAsConfigured, at: this.#known.admission };
  }
}
