/** Builds the internal commands that change ACL users, for the ACL command and for the cluster's owner. */

import { randomBytes } from 'node:crypto';
import { assertPresent, type ByteString } from '../../../core/base/index.js';
import {
  type Command,
  defaultUserName,
  describeUser,
  findCommand,
  initialDefaultUser,
  restoringRules,
  usesConfiguredPassword,
} from '../../../core/kv/index.js';
import { beforeLog } from '../../../core/raft/index.js';
import type { NodeContext } from '../node-context.js';
import { type Passwords, passwordRules } from './default-password.js';

/** The size of the secret with which nodes authenticate to each other. */
const secretBytes = 32;

/** `rules` must give passwords as hashes. */
export function setUserCommand(
  name: ByteString,
  rules: readonly ByteString[],
  configured: Passwords,
): Command {
  const secret = randomBytes(secretBytes).toString('hex');
  return commandOf('user_set', [secret, passwordRules(configured), name, ...rules]);
}

export function deleteUsersCommand(names: readonly ByteString[]): Command {
  return commandOf('user_delete', names);
}

function commandOf(name: string, args: readonly ByteString[]): Command {
  return { spec: assertPresent(findCommand(name), 'no command changes users'), args };
}

/**
 * Undoes every ACL rule of the default user, without a login. Only the thread that started the node can ask for this.
 * Resolves with false if this node does not lead, or the write fails.
 */
export async function restoreDefaultUser(node: NodeContext): Promise<boolean> {
  const { leadership, lastApplied } = node.replica.raftState;
  if (!leadership || lastApplied < leadership.noopIndex) return false;
  const user = node.access.users.get(defaultUserName) ?? initialDefaultUser;
  if (usesConfiguredPassword(user) && describeUser(user) === describeUser(initialDefaultUser))
    return true;
  return new Promise((resolve) =>
    node.submit({
      command: setUserCommand(defaultUserName, restoringRules, node.settings),
      client: { port: 0, lastWriteIndex: beforeLog, readMode: 'linearizable' },
      session: null,
      origin: { proceed: () => {} },
      handleOutcome: ({ type }) => resolve(type === 'simple'),
    }),
  );
}
