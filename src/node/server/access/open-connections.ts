/** Checks a node's open connections again when the ACL users have changed, and closes those that have lost their access. */

import type { ByteString } from '../../../core/base/index.js';
import { mayUseChannel, type User } from '../../../core/kv/index.js';
import type { ClientState } from '../client/client-state.js';
import type { Connection } from '../client/connection.js';

interface Checks {
  /** Returns a client's user: undefined if it was deleted, and null if the client is unrestricted. */
  userOf(client: ClientState): User | null | undefined;
  /** True if the client could log in now as it did, and could begin to monitor if it is doing so. */
  wouldAdmit(connection: Connection): boolean;
  usersDigest(): string;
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
   * As in Redis, a client stays logged in when its password changes. But a login after the log time `sinceMs` succeeded
   * only because this node did not know of the change yet, so it is checked again.
   */
  usersChanged(sinceMs: number): void {
    const { userOf, wouldAdmit, usersDigest } = this.#checks;
    for (const connection of this.#connections) {
      const { client } = connection;
      if (client.usersDigest !== null && client.usersDigest !== usersDigest())
        client.hasOtherUsers = true;
      const user = userOf(client);
      const isLate = client.isAuthenticated && client.login.atMs > sinceMs;
      const isRevoked = user === undefined || (isLate && !wouldAdmit(connection));
      if (isRevoked) client.isAuthenticated = false;
      if (isRevoked || (user && !mayHearAll(user, client))) this.#forbidden.add(connection);
    }
  }

  /** Counts the logins that were made under unconfirmed users as made at the log time `nowMs`. */
  usersConfirmed(nowMs: number): void {
    for (const { client } of this.#connections)
      if (client.login.atMs === Infinity) client.login = { ...client.login, atMs: nowMs };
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
