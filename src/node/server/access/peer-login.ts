/**
 * The credentials with which this node logs in to the leader, to forward its clients' commands.
 *
 * Nodes log in to each other with a separate secret, so a follower can forward commands even when the `default` user is
 * disabled.
 */

import { type ByteString, toUtf8 } from '../../../core/base/index.js';
import { nodeUserName } from '../client/client-state.js';
import type { Passwords } from './default-password.js';

/** An AUTH command, or null if none is needed. */
export type LoginWords = readonly ByteString[] | null;

export class PeerLogin {
  readonly #settings: Passwords;
  /** The cached command, and the credentials that it was built from. */
  #cached = { secret: '', password: null as string | null, words: null as LoginWords };
  /** True if the next AUTH to the leader should send `passwordAlias`, because `password` was rejected. */
  #offersAlias = false;

  constructor(settings: Passwords) {
    this.#settings = settings;
  }

  /** `secret` is the one that nodes share once ACL users exist. Returns the same array until the credentials change. */
  words(secret: ByteString): LoginWords {
    const password = (this.#offersAlias && this.#settings.passwordAlias) || this.#settings.password;
    if (secret !== this.#cached.secret || password !== this.#cached.password)
      this.#cached = { secret, password, words: loginWords(secret, password) };
    return this.#cached.words;
  }

  /** Call when a peer rejects our AUTH. Returns true to retry with the password file's alternative decoding. */
  handleRefusal(words: LoginWords): boolean {
    const { passwordAlias } = this.#settings;
    if (!passwordAlias || this.#cached.secret !== '') return false;
    this.#offersAlias = words?.at(-1) !== toUtf8(passwordAlias);
    return this.#offersAlias;
  }
}

function loginWords(secret: ByteString, password: string | null): LoginWords {
  if (secret !== '') return ['auth', nodeUserName, secret];
  return password === null ? null : ['auth', toUtf8(password)];
}
