/**
 * The cluster's ACL users. They are replicated state, so all nodes authorize alike. Until the first ACL SETUSER there
 * are none, and clients are checked only against their node's password.
 */

import type { ByteString } from '../../base/index.js';
import { refuseCommand } from '../replies/refusal.js';
import { describeUser, newUser, type User, withRule } from './user.js';

/** The maximum number of users, and the maximum size of one user's ACL LIST line. */
export const usersMax = 1000;
export const userBytesMax = 64 * 1024;

/** The user for clients that do not authenticate with a user name. */
export const defaultUserName = 'default';

/** The initial ACL rules of the `default` user. Its password rule is added separately. */
const defaultRules = 'on ~* &* +@all';

export class Users {
  readonly #users = new Map<ByteString, User>();
  /** The secret by which nodes authenticate each other when they forward commands. Empty while there are no users. */
  secret: ByteString;
  /** Incremented whenever a user is set or deleted. Not replicated. */
  version = 0;
  /** The ACL user whose permissions apply to the running script. Null for an unrestricted user. */
  actor: User | null = null;
  #births: number;

  constructor(births = 0, secret: ByteString = '', users: readonly User[] = []) {
    this.#births = births;
    this.secret = secret;
    for (const user of users) this.#users.set(user.name, user);
  }

  get size(): number {
    return this.#users.size;
  }

  get births(): number {
    return this.#births;
  }

  get(name: ByteString): User | undefined {
    return this.#users.get(name);
  }

  /** Returns the users in the order of their names, as ACL LIST shows them. */
  all(): User[] {
    return [...this.#users.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  /**
   * Returns the user that would result from applying `rules`, without storing it. `password` is the default user's
   * initial password rule, used only if that user is not stored yet.
   */
  preview(name: ByteString, rules: readonly ByteString[], password: ByteString): User {
    const first = name === defaultUserName ? `${defaultRules} ${password}` : '';
    const user =
      this.#users.get(name) ??
      (first.match(/\([^)]*\)|\S+/g) ?? []).reduce(withRule, newUser(name, this.#births + 1));
    return rules.reduce(withRule, user);
  }

  /** Adds or replaces an ACL user. Aborts the command if its rules are too long, or there are too many users. */
  set(user: User): void {
    if (describeUser(user).length > userBytesMax) {
      refuseCommand(`ERR the rules of a user may have at most ${userBytesMax} bytes`);
    }
    if (!this.#users.has(user.name) && this.size >= usersMax) {
      refuseCommand(`ERR there may be at most ${usersMax} users`);
    }
    this.#births = Math.max(this.#births, user.birth);
    this.#users.set(user.name, user);
    this.version += 1;
  }

  delete(name: ByteString): boolean {
    this.version += 1;
    return this.#users.delete(name);
  }

  /** Encodes the ACL users as lines of text, the format of snapshots before version 10 (see user-lines.ts). */
  toTexts(): ByteString[] {
    const lines = this.all().map((user) => `${user.birth} ${describeUser(user)}`);
    return [`${this.#births}`, this.secret, ...lines];
  }
}
