/** Decides whether a user may do so much that a port is unprotected if that user needs no password. */

import { categoriesOf, denialOf, type JudgedCommand, type User } from '../../../core/kv/index.ts';

const everyKeyPattern = /^(%[RW])?~\?*\*[*?]*$/;
/** These change all keys, whatever the user's key patterns are. */
const wholeDatabaseCommands = ['flushall', 'flushdb', 'swapdb'];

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
