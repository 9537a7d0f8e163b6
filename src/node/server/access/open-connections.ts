/** Checks a node's open connections again when the ACL users have changed, and closes those that have lost their access. */

import type { ByteString } from '../../../core/base/index.js';
import { mayUseChannel, type User, type Users } from '../../../core/kv/index.js';
import { type ClientState, nodeUserName } from '../client/client-state.js';
import type { Connection } from '../client/connection.js';
import { currentUser, type Login, longAgo, type Moment } from './logins.js';
import type { UserVersion } from './unconfirmed-users.js';

interface Checks {
  acceptsLogin(stored: UserVersion, login: Login): boolean;
  mayMonitor(stored: UserVersion, login: Login): boolean;
  /** The clients that monitor, and since when. */
  monitors(): Map<Connection, Moment>;
  now(): Moment;
}

export class OpenConnections {
  readonly #connections: ReadonlySet<Connection>;
  readonly #checks: Checks;
  /** Closing a connection may run other clients' commands, so it waits for the end of the node's turn. */
  readonly #forbidden = new Set<Connection>();

  constructor(connections: ReadonlySet<Connection>, checks: Checks) {
    this.#connections = connections;
    this.#checks = checks;
  }

  /**
   * As in Redis, a client stays logged in when its password changes, and a monitor goes on when it loses the permission.
   * But one that began after the change succeeded only because this node did not know of the change yet.
   */
  usersChanged(users: Users, currentUntilMs: number): void {
    const { acceptsLogin, mayMonitor } = this.#checks;
    const now = this.#checks.now();
    /** Returns null for what should not have been admitted `at` that moment, and otherwise the moment to keep. */
    const review = (login: Login, at: Moment, allows: Checks['acceptsLogin']) => {
      if (allows(users.get(login.name), login)) return at;
      // A delayed message sets the log time back, so the later of two estimates is the better one.
      const atMs = Math.max(at.logTimeMs, now.logTimeMs - Math.ceil(now.ownMs - at.ownMs));
      const wasAllowed =
        atMs <= currentUntilMs ||
        users.versionsSince(login.name, atMs).some((stored) => allows(stored, login));
      return wasAllowed ? longAgo : null;
    };
    this.#reviewMonitors((login, began) => review(login, began, mayMonitor));
    for (const connection of this.#connections) {
      const { client } = connection;
      const { login } = client;
      client.forwarded?.follow(users);
      if (login.name === nodeUserName) continue;
      const user = currentUser(users, login);
      const at = client.isAuthenticated ? review(login, login.at, acceptsLogin) : login.at;
      if (!user || !at) this.#revoke(connection);
      else if (!mayHearAll(user, client)) this.#forbid(connection);
      else if (at !== login.at) client.login = { ...login, at };
    }
  }

  #reviewMonitors(review: (login: Login, began: Moment) => Moment | null): void {
    const monitors = this.#checks.monitors();
    for (const [connection, began] of monitors) {
      const at = review(connection.client.login, began);
      if (at) monitors.set(connection, at);
      else this.#revoke(connection);
    }
  }

  #revoke(connection: Connection): void {
    connection.client.isAuthenticated = false;
    this.#forbid(connection);
  }

  #forbid(connection: Connection): void {
    connection.stopPushes();
    this.#forbidden.add(connection);
  }

  /** Counts what was admitted under unconfirmed users as admitted now. */
  usersConfirmed(): void {
    const at = this.#checks.now();
    for (const { client } of this.#connections)
      if (client.login.at.logTimeMs === Infinity) client.login = { ...client.login, at };
    this.#reviewMonitors((_, began) => (began.logTimeMs === Infinity ? at : began));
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

function mayHearAll(user: User, { subscribed }: ClientState): boolean {
  const mayHear = (name: ByteString, isPattern: boolean) =>
    [user, ...user.selectors].some((selector) => mayUseChannel(selector, name, isPattern));
  const { channel, pattern, shard } = subscribed;
  return (
    [...channel, ...shard].every((name) => mayHear(name, false)) &&
    [...pattern].every((name) => mayHear(name, true))
  );
}
