/** Builds the internal commands that change ACL users, for the ACL command and for the cluster's owner. */

import { assertPresent, type ByteString, toUtf8 } from '../../../core/base/index.ts';
import {
  type Command,
  configuredPasswordRule,
  defaultUserName,
  findCommand,
  initialDefaultUser,
  mayDoAll,
  restoringRules,
  usesConfiguredPassword,
} from '../../../core/kv/index.ts';
import { ownRequest } from '../node-request.ts';
import { type Passwords, passwordRules, sha256 } from './default-password.ts';
import type { KnownUsers, KnownUsersOptions } from './known-users.ts';
import { newSecret } from './peer-login.ts';

/** `rules` must give passwords as hashes. */
export function setUserCommand(
  name: ByteString,
  rules: readonly ByteString[],
  configured: Passwords,
): Command {
  return commandOf('user_set', [newSecret(), passwordRules(configured), name, ...rules]);
}

export function deleteUsersCommand(names: readonly ByteString[]): Command {
  return commandOf('user_delete', names);
}

function commandOf(name: string, args: readonly ByteString[]): Command {
  return { spec: assertPresent(findCommand(name), 'no command changes users'), args };
}

/**
 * Gives the default user all permissions, and the configured password if that no longer works. Passwords that were added
 * beside a working one stay. This needs no login: only the thread that started the node can ask for it.
 * Resolves with false if this node does not lead, or the write fails.
 */
export async function restoreDefaultUser(
  node: Omit<KnownUsersOptions, 'clock'> & { readonly access: { readonly known: KnownUsers } },
): Promise<boolean> {
  const { leadership, lastApplied } = node.replica.raftState;
  if (!leadership || lastApplied < leadership.noopIndex) return false;
  const user = node.access.known.users.get(defaultUserName) ?? initialDefaultUser;
  const { password } = node.settings;
  const keepsPasswords =
    usesConfiguredPassword(user) ||
    (password !== null && user.passwords.includes(sha256(toUtf8(password))));
  if (keepsPasswords && user.isOn && mayDoAll(user)) return true;
  const rules = keepsPasswords ? restoringRules : [...restoringRules, configuredPasswordRule];
  const command = setUserCommand(defaultUserName, rules, node.settings);
  return new Promise((resolve) =>
    node.submit(ownRequest(command, ({ type }) => resolve(type === 'simple'))),
  );
}
