/**
 * The cluster's ACL users. They are replicated state, so all nodes authorize alike. Until the first ACL SETUSER there
 * are none, and clients are checked only against their node's password.
 */

import type { ByteString } from '../../base/index.ts';
import { digestOfAll } from '../hashing/digest.ts';
import { refuseCommand } from '../replies/refusal.ts';
import { firstRuleSet } from '../rule-sets.ts';
import { defaultUserName, defaultUserWith } from './default-user.ts';
import { asIn72, describeUser, newUser, type User, withRule } from './user.ts';

/** The maximum number of users, and the maximum size of one user's ACL LIST line. */
export const usersMax = 1000;
export const userBytesMax = 64 * 1024;

/** How many replaced versions of users a node remembers. */
const replacedMax = 256;

export class Users {
  /** The versions that the latest changes have replaced, each with the log time of its end. Not replicated. */
  #replaced: readonly { name: ByteString; user: User | undefined; untilMs: number }[] = [];
  readonly #users = new Map<ByteString, User>();
  /** Disguises the password hashes that nodes send to each other. Empty while there are no users. */
  secret: ByteString;
  /** Incremented whenever a user is set or deleted. Not replicated. */
  version = 0;
  /** The ACL user whose permissions apply to the running script. Null for an unrestricted user. */
  actor: User | null = null;
  /** @internal While a node runs a read, the users whose permissions apply to its scripts in place of `actor`. */
  readers: { readonly users: readonly User[]; onDenied(user: User): void } | null = null;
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
   * Returns the user that would result from applying `rules`, without storing it. `password` describes the configured
   * password in ACL rules, and matters only for the default user.
   */
  preview(
    name: ByteString,
    rules: readonly ByteString[],
    password: ByteString,
    ruleSet = firstRuleSet,
  ): User {
    const stored = this.#users.get(name);
    const birth = this.#births + 1;
    const user =
      name === defaultUserName
        ? defaultUserWith(stored, birth, rules, password, ruleSet)
        : rules.reduce(withRule, stored ?? newUser(name, birth));
    return ruleSet.keepsUsersAs72 ? asIn72(user, rules) : user;
  }

  /** @internal */
  copy(): Users {
    const copy = new Users(this.#births, this.secret, [...this.#users.values()]);
    copy.#replaced = this.#replaced;
    return copy;
  }

  /** @internal Returns the known versions of a user from the log time `sinceMs` on. Undefined where it was not stored. */
  versionsSince(name: ByteString, sinceMs: number): (User | undefined)[] {
    const replaced = this.#replaced.filter((each) => each.name === name && each.untilMs >= sinceMs);
    return [...replaced.map(({ user }) => user), this.get(name)];
  }

  /** @internal Like `set`, but remembers that the previous version held until the log time `nowMs`. */
  replace(user: User, nowMs: number): void {
    const previous = { name: user.name, user: this.get(user.name), untilMs: nowMs };
    this.set(user);
    if (previous.user || user.name === defaultUserName)
      this.#replaced = [...this.#replaced, previous].slice(-replacedMax);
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

/** Caches each user's digest, which is safe because User objects are immutable. */
const userDigests = new WeakMap<User, number>();

export function digestOfUser(user: User): number {
  const marks = `${user.isOpenByRule ? ' nopass' : ''}${user.skipsSanitizing ? ' skip' : ''}`;
  const digest = userDigests.get(user) ?? digestOfAll(describeUser(user) + marks);
  userDigests.set(user, digest);
  return digest;
}
