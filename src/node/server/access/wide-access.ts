/** Decides whether a port is unprotected: whether a client without a password may do nearly everything there. */

import type { NodeSettings } from '../../../core/control/index.ts';
import { categoriesOf, denialOf, type JudgedCommand, type User } from '../../../core/kv/index.ts';
import { type Passwords, withPassword } from './default-password.ts';
import type { KnownCommands } from './gate.ts';

const everyKeyPattern = /^(%[RW])?~\?*\*[*?]*$/;
/** These change all keys, whatever the user's key patterns are. */
const wholeDatabaseCommands = ['flushall', 'flushdb', 'swapdb'];

/**
 * True if the client ports are unprotected while `stored` is the default user. With a password, `nopass` is the
 * operator's choice, and the default user's permissions may protect the ports instead.
 */
export function isUnprotected(
  stored: User | undefined,
  configured: Passwords,
  commands: KnownCommands,
): boolean {
  const user = withPassword(stored, configured);
  if (!user.isOn || !user.isOpen) return false;
  return configured.password === null || hasWideAccess(user, commands.listed());
}

/** True if the Raft port of a `leto` process gives anybody the data that `stored`, as the default user, is kept from. */
export function lacksSecret(
  stored: User | undefined,
  settings: NodeSettings,
  commands: KnownCommands,
): boolean {
  if (!stored || settings.advertised === null || settings.secret !== null) return false;
  return !stored.isOn || !stored.isOpen || !hasWideAccess(stored, commands.listed());
}

/** True if the user may read or change every key, or run an admin command. */
export function hasWideAccess(user: User, commands: readonly JudgedCommand[]): boolean {
  return [user, ...user.selectors].some((selector) => {
    const alone = { ...user, ...selector, selectors: [] };
    const hasEveryKey = selector.keys.some((rule) => everyKeyPattern.test(rule));
    const firstArguments = new Set(selector.commands.map((rule) => rule.split('|')[1] ?? ''));
    return commands.some((command) =>
      [...firstArguments, ...Object.keys(command.subcommands ?? {})].some((first) => {
        const categories = categoriesOf(command, first);
        // Redis has LOLWUT in `read`, although it reads no key.
        const usesKeys =
          (categories.has('read') && command.name !== 'lolwut') || categories.has('write');
        const isWide =
          categories.has('admin') ||
          wholeDatabaseCommands.includes(command.name) ||
          (hasEveryKey && usesKeys);
        return isWide && denialOf(alone, command, [first])?.reason !== 'command';
      }),
    );
  });
}
