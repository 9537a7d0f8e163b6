/** Keeps a running node's data from being opened by mistake. Storage checks the same at a start (login-record.ts). */

import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { badOption } from '../../core/base/index.ts';
import type { LoginKind, NodeSettings } from '../../core/control/index.ts';
import { beforeLog, isMember, type NodeId } from '../../core/raft/index.ts';
import type { Replica } from '../../core/replica/index.ts';
import { databaseName, readLogin, recordLogin } from '../storage/index.ts';
import type { PeerMessage } from '../transport/index.ts';

/** Returns what clients have needed for the data in a node's folder. @throws {LetoError} as `readLogin` does */
export function loginIn(folder: string): LoginKind | null {
  return readLogin(join(folder, databaseName));
}

/** Only the process that has the data open may call this. @throws {LetoError} as `recordLogin` does */
export function recordLoginIn(folder: string, login: LoginKind | null): void {
  recordLogin(join(folder, databaseName), login);
}

/**
 * Keeps a node without a password from showing anybody the data of a cluster that has one. Such a node takes a password
 * that nobody knows, until a reload. It stays a member, because a cluster's first password reaches the nodes one by one.
 * A new node, which is no loss to its cluster, stops instead: both methods then throw LETO_BAD_OPTION.
 */
export class PeerPasswords {
  readonly #settings: NodeSettings;
  readonly #replica: Replica;
  readonly #warn: (message: string) => void;
  /** Peers with a password that are not known as members. They may have left long ago, so they count only as leaders. */
  readonly #strangers = new Set<NodeId>();

  /** `settings` must be the object that the node's components share. */
  constructor(settings: NodeSettings, replica: Replica, warn: (message: string) => void) {
    this.#settings = settings;
    this.#replica = replica;
    this.#warn = warn;
  }

  peerConnected(peer: NodeId, hasPassword: boolean): void {
    this.#strangers.delete(peer);
    if (!hasPassword) return;
    if (isMember(this.#replica.raftState.configuration, peer)) this.#follow(peer);
    else this.#strangers.add(peer);
  }

  /** Call before the node handles the message. */
  heard(message: PeerMessage): void {
    const isFromLeader = message.type === 'AppendEntries' || message.type === 'InstallSnapshot';
    if (isFromLeader && this.#strangers.delete(message.from)) this.#follow(message.from);
  }

  #follow(peer: NodeId): void {
    const { id, dataDir, password, asksForNoPassword } = this.#settings;
    if (password !== null || asksForNoPassword) return;
    Object.assign(this.#settings, { password: randomBytes(32).toString('hex') });
    recordLoginIn(dataDir, 'password');
    const problem = `${peer} has a password, and ${id} has none`;
    const advice = 'give -password-file, or -no-password to admit clients without one';
    if (this.#replica.raftState.log.lastIndex === beforeLog)
      throw badOption(`${problem}; ${advice}`);
    this.#warn(`${problem}, so it refuses new clients of the default user; ${advice}, and reload`);
  }
}
