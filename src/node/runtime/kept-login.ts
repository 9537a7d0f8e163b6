/** Keeps a running node's data from being opened by mistake. Storage checks the same at a start (login-record.ts). */

import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { badOption } from '../../core/base/index.ts';
import type { LoginKind, NodeSettings } from '../../core/control/index.ts';
import type { NodeId } from '../../core/raft/index.ts';
import { databaseName, readLogin, recordLogin } from '../storage/index.ts';

/** Returns what clients have needed for the data in a node's folder. @throws {LetoError} as `readLogin` does */
export function loginIn(folder: string): LoginKind | null {
  return readLogin(join(folder, databaseName));
}

/** Only the process that has the data open may call this. @throws {LetoError} as `recordLogin` does */
export function recordLoginIn(folder: string, login: LoginKind | null): void {
  recordLogin(join(folder, databaseName), login);
}

/**
 * Call when a peer that has a password connects, before any of its messages. A node without one would show the peer's
 * data to anybody, so it takes a password that nobody knows, until a reload. It stays a member, because the first
 * password of a cluster reaches the nodes one by one. `settings` is the object that the node's components share.
 * @throws {LetoError} LETO_BAD_OPTION if the node is new, and so no loss to its cluster
 */
export function followPeerPassword(
  settings: NodeSettings,
  peer: NodeId,
  { isBlank, warn }: { readonly isBlank: boolean; warn(message: string): void },
): void {
  if (settings.password !== null || settings.asksForNoPassword) return;
  Object.assign(settings, { password: randomBytes(32).toString('hex') });
  recordLoginIn(settings.dataDir, 'password');
  const problem = `${peer} has a password, and ${settings.id} has none`;
  const advice = 'give -password-file, or -no-password to admit clients without one';
  if (isBlank) throw badOption(`${problem}; ${advice}`);
  warn(`${problem}, so it refuses new clients of the default user; ${advice}, and reload`);
}
