/**
 * The users of the cluster. They are part of the replicated state, so that all nodes authorize alike. Without
 * any change there are none, and clients are checked against the password of their node alone.
 */

import type { ByteString } from '../../base/index.js';
import { refuseCommand } from '../replies/refusal.js';
import { describeUser, newUser, type User, withRule } from './user.js';

/** How many users there may be, and how long the rules of one. */
export const usersMax = 1000;
export const userBytesMax = 64 * 1024;

/** The user of a client that has named no other. */
export const defaultUserName = 'default';

/** The rules with which the default user begins, besides those for its password. */
const defaultRules = 'on ~* &* +@all';

export class Users {
  readonly #users = new Map<ByteString, User>();
  /** The secret by which nodes authenticate each other when they forward commands. Empty while there are no users. */
  secret: ByteString;
  /** Rises with each change. It is not part of the state. */
  version = 0;
  /** The user on whose behalf the state machine runs a script now. Null for an unrestricted user. */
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
   * Returns what a user becomes by more rules, without changing anything. `password` is the rule for the
   * password of the default user, as long as it has never been changed.
   */
  preview(name: ByteString, rules: readonly ByteString[], password: ByteString): User {
    const first = name === defaultUserName ? `${defaultRules} ${password}` : '';
    const user =
      this.#users.get(name) ??
      (first.match(/\([^)]*\)|\S+/g) ?? []).reduce(withRule, newUser(name, this.#births + 1));
    return rules.reduce(withRule, user);
  }

  /** Stores a user; refuses one that is too large. */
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

  /** Returns the users as snapshots before version 10 hold them: see user-lines.ts. */
  toTexts(): ByteString[] {
    const lines = this.all().map((user) => `${user.birth} ${describeUser(user)}`);
    return [`${this.#births}`, this.secret, ...lines];
  }
}
