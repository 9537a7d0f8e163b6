/** Puts the parts of access control together for one node. README.md explains them, and what they guarantee. */

import type { ByteString, Reply } from '../../../core/base/index.ts';
import { defaultUserName } from '../../../core/kv/index.ts';
import { AccessLog } from './access-log.ts';
import { ConfirmationWait } from './confirmation-wait.ts';
import { overrideOf, type Passwords } from './default-password.ts';
import { Gate, type KnownCommands } from './gate.ts';
import { KnownUsers, type KnownUsersOptions } from './known-users.ts';
import { Logins } from './logins.ts';
import { type CheckedConnection, OpenConnections } from './open-connections.ts';
import { PeerLogin } from './peer-login.ts';
import { type ChangedUsers, refusalOfChange } from './safe-changes.ts';
import { isUnprotected, lacksSecret } from './wide-access.ts';

interface AccessOptions extends KnownUsersOptions {
  readonly connections: ReadonlySet<CheckedConnection>;
  readonly commands: KnownCommands;
}

export class AccessControl {
  readonly known: KnownUsers;
  readonly logins: Logins;
  readonly peers: PeerLogin;
  readonly gate: Gate;
  readonly log = new AccessLog();
  /** Called whenever confirmed users have changed, and when users become confirmed. */
  onChange: () => void = () => {};
  readonly #options: AccessOptions;
  readonly #connections: OpenConnections;
  readonly #wait = new ConfirmationWait();

  constructor(options: AccessOptions) {
    const { settings, replica, connections, commands } = options;
    this.#options = options;
    this.known = new KnownUsers(options, {
      onChanged: (change) => {
        this.#connections.usersChanged(change);
        if (this.known.state === 'confirmed') this.onChange();
      },
      onConfirmed: (now) => {
        this.#connections.usersConfirmed(now);
        this.onChange();
      },
    });
    this.peers = new PeerLogin(this.known, settings, replica);
    this.logins = new Logins(this.known, settings, this.peers);
    this.gate = new Gate(this.known, settings, commands, this.#wait);
    this.#connections = new OpenConnections(connections, settings, commands);
  }

  /** Call after each turn in which the replica may have applied entries. */
  turnEnded(): void {
    this.known.turnEnded();
    this.peers.turnEnded();
    this.#connections.closeForbidden();
    if (this.known.state === 'confirmed') this.#wait.release();
  }

  /** True if the client ports would be unprotected, were this the node's configured password. */
  isUnprotectedWith(configured: Passwords = this.#options.settings): boolean {
    return isUnprotected(this.known.users.get(defaultUserName), configured, this.#options.commands);
  }

  /** True if the ACL rules make clients log in, while peers need no secret. */
  get lacksSecret(): boolean {
    const { settings, commands } = this.#options;
    return lacksSecret(this.known.users.get(defaultUserName), settings, commands);
  }

  /** Returns the error for an ACL change that is unsafe on this node, otherwise null. */
  refusalOfChange(changed: ChangedUsers, rules: readonly ByteString[] = []): Reply | null {
    return refusalOfChange(this.#options, this.known.users, changed, rules);
  }

  get passwordOverride(): ReturnType<typeof overrideOf> {
    return overrideOf(this.known.users.get(defaultUserName), this.#options.settings);
  }
}
