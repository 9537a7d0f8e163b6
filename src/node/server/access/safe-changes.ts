/**
 * Refuses an ACL change that would open a node's data by mistake, or lock everybody out of it. The node that receives the
 * command decides, because the answer depends on its settings. A node that learns of such a change from the log stops
 * instead (src/node/runtime/access-reports.ts).
 */

import { type ByteString, errorReply, type Reply } from '../../../core/base/index.ts';
import { type NodeSettings, secretAdvice } from '../../../core/control/index.ts';
import {
  configuredPasswordRule,
  defaultUserName,
  type User,
  type Users,
} from '../../../core/kv/index.ts';
import { effectiveUser, withPassword } from './default-password.ts';
import { denialIn, type KnownCommands } from './gate.ts';
import { isUnprotected, lacksSecret } from './wide-access.ts';

/** The new version of each user that a command changes, or undefined for one that it deletes. */
export type ChangedUsers = ReadonlyMap<ByteString, User | undefined>;

interface ChangedNode {
  readonly settings: NodeSettings;
  readonly commands: KnownCommands;
}

const needsSecret = errorReply(`ERR this would make clients log in, but ${secretAdvice}`);
const opensPort = errorReply(
  'ERR this would let anyone on another machine in without a password; give the default user fewer permissions first, ' +
    'or restart the nodes with TLS or -insecure',
);
const hasNoPassword = errorReply(
  `ERR ${configuredPasswordRule} would admit clients without a password, because this node is configured with none; ` +
    'configure one first, or send nopass before it',
);
const locksOut = errorReply(
  'ERR nobody could log in and run ACL SETUSER after this, not even after a restart; first create a user who can',
);

/** Returns the error for a change that `rules` make to `users`, or null if it is safe. */
export function refusalOfChange(
  node: ChangedNode,
  users: Users,
  changed: ChangedUsers,
  rules: readonly ByteString[],
): Reply | null {
  const { settings, commands } = node;
  const next = changed.get(defaultUserName);
  if (next) {
    if (lacksSecret(next, settings, commands)) return needsSecret;
    if (settings.needsLogin && isUnprotected(next, settings, commands)) return opensPort;
    const losesPassword =
      withPassword(next, settings).isOpen &&
      !withPassword(users.get(defaultUserName), settings).isOpen;
    const isAsked = settings.asksForNoPassword || rules.some((rule) => /^nopass$/i.test(rule));
    if (losesPassword && !isAsked) return hasNoPassword;
  }
  if (!settings.keepsData || hasAdmin(node, users, changed)) return null;
  // A client that is still logged in may need several commands to end a lockout.
  return hasAdmin(node, users, new Map()) ? locksOut : null;
}

/** True if, after the change, a new client could log in and change the users. */
function hasAdmin(
  { settings, commands }: ChangedNode,
  users: Users,
  changed: ChangedUsers,
): boolean {
  return [defaultUserName, ...changed.keys(), ...users.all().map(({ name }) => name)].some(
    (name) => {
      const stored = (changed.has(name) ? changed : users).get(name);
      const user = effectiveUser(name, stored, settings);
      if (!user?.isOn || (!user.isOpen && user.passwords.length === 0)) return false;
      return denialIn(commands, user, ['acl', 'setuser', name]) === null;
    },
  );
}
