/** Checks a node's open connections again when the ACL users have changed, and closes those that have lost their access. */

import type { ByteString } from '../../../core/base/index.ts';
import { mayUseChannel, type User } from '../../../core/kv/index.ts';
import type { RequestOrigin } from '../node-request.ts';
import type { SubscribedNames } from '../pubsub/subscriptions.ts';
import { effectiveUser, type Passwords } from './default-password.ts';
import { type Caller, denialIn, type KnownCommands } from './gate.ts';
import type { Admission, Moment, UsersChange } from './known-users.ts';
import { accepts, acceptsAsConfigured, currentUser, nodeUserName, ownUser } from './login.ts';
import type { UserVersion } from './unconfirmed-users.ts';

export interface CheckedConnection extends RequestOrigin {
  readonly client: Caller & {
    readonly subscribed: SubscribedNames;
    monitorSince: Admission | null;
  };
  readonly isWaiting: boolean;
  stopPushes(): void;
  closeNow(): void;
  closeSoon(): void;
}

export class OpenConnections {
  /** Closing a connection may run other clients' commands, so it waits for the end of the node's turn. */
  readonly #forbidden = new Set<CheckedConnection>();
  readonly #connections: ReadonlySet<CheckedConnection>;
  readonly #configured: Passwords;
  readonly #commands: KnownCommands;

  constructor(
    connections: ReadonlySet<CheckedConnection>,
    configured: Passwords,
    commands: KnownCommands,
  ) {
    this.#connections = connections;
    this.#configured = configured;
    this.#commands = commands;
  }

  usersChanged(change: UsersChange): void {
    for (const connection of this.#connections) {
      const { client } = connection;
      if (client.login.name === nodeUserName) continue;
      const user = currentUser(change.users, client.login);
      if (!user || !this.#wasInTime(client, change)) client.isAuthenticated = false;
      else if (mayHearAll(user, client.subscribed)) continue;
      connection.stopPushes();
      this.#forbidden.add(connection);
    }
  }

  /**
   * As in Redis, a client stays logged in when its password changes, and a monitor goes on when it loses the permission.
   * But one that began after the change succeeded only because this node did not know of the change yet.
   */
  #wasInTime(client: CheckedConnection['client'], change: UsersChange): boolean {
    const { login, monitorSince } = client;
    const keepsLogin = (stored: UserVersion) => {
      const user = effectiveUser(login.name, stored, this.#configured);
      return acceptsAsConfigured(stored, login) || (user !== undefined && accepts(user, login));
    };
    const mayMonitor = (stored: UserVersion) => {
      const user = ownUser(stored, login);
      return user !== undefined && !denialIn(this.#commands, user, ['monitor']);
    };
    // A failed AUTH logs a client out, but does not end the pushes that it got with its last login.
    const isInUse = client.isAuthenticated || monitorSince !== null || client.subscribed.size > 0;
    const at = isInUse ? review(change, login.name, login.at, keepsLogin) : login.at;
    const since = monitorSince && review(change, login.name, monitorSince, mayMonitor);
    if (at === 'tooLate' || since === 'tooLate') return false;
    if (at !== login.at) client.login = { ...login, at };
    client.monitorSince = since;
    return true;
  }

  /** Counts what was admitted under unconfirmed users as admitted now. */
  usersConfirmed(now: Moment): void {
    for (const { client } of this.#connections) {
      if (client.login.at === 'provisional') client.login = { ...client.login, at: now };
      if (client.monitorSince === 'provisional') client.monitorSince = now;
    }
  }

  closeForbidden(): void {
    if (this.#forbidden.size === 0) return;
    for (const connection of this.#forbidden) {
      this.#forbidden.delete(connection);
      if (connection.isWaiting) connection.closeNow();
      connection.closeSoon();
      connection.proceed();
    }
  }
}

/** Returns what becomes of an admission of the user `name`. `allows` says which versions of that user would grant it. */
function review(
  { users, now, heldUntil }: UsersChange,
  name: ByteString,
  at: Admission,
  allows: (stored: UserVersion) => boolean,
): Admission | 'tooLate' {
  if (allows(users.get(name))) return at;
  if (at === 'inTime' || heldUntil === 'now') return 'inTime';
  if (at === 'provisional') return 'tooLate';
  // A delayed message sets the log time back, so the later of two estimates is the better one.
  const atMs = Math.max(at.logTimeMs, now.logTimeMs - Math.ceil(now.ownMs - at.ownMs));
  if (heldUntil !== 'entry' && atMs <= heldUntil) return 'inTime';
  return users.versionsSince(name, atMs).some(allows) ? 'inTime' : 'tooLate';
}

function mayHearAll(user: User, { channel, pattern, shard }: SubscribedNames): boolean {
  const mayHear = (name: ByteString, isPattern: boolean) =>
    [user, ...user.selectors].some((selector) => mayUseChannel(selector, name, isPattern));
  return (
    [...channel, ...shard].every((name) => mayHear(name, false)) &&
    [...pattern].every((name) => mayHear(name, true))
  );
}
