/** Applies a user's permissions to scripts, whose commands are known only while they run. */

import type { Reply } from '../../../core/base/index.js';
import {
  type Command,
  type CommandSpec,
  findCommand,
  onBehalfOf,
  transactionWords,
  type User,
  type Users,
} from '../../../core/kv/index.js';

/** Wraps a script, or each script of a transaction, to run as `user`. */
export function withScriptsAs(user: User, command: Command): Command {
  const { spec, args } = command;
  if (!spec.internalTo)
    return spec.runsScript?.(args) ? onBehalfOf(user, command, findCommand) : command;
  // A client may have wrapped the script itself, under another user's name.
  if (spec.runsScript) return { ...command, args: [user.name, ...args.slice(1)] };
  const parts = transactionWords(spec.name, args);
  if (!parts?.some(([name = '']) => findCommand(name)?.runsScript)) return command;
  const watchedWords = parts.reduce((left, words) => left - 1 - words.length, args.length);
  const wrapped = parts.flatMap(([name = '', ...rest]) => {
    const inner = findCommand(name);
    const part = inner?.runsScript && withScriptsAs(user, { spec: inner, args: rest });
    const words = part ? [part.spec.name, ...part.args] : [name, ...rest];
    return [`${words.length}`, ...words];
  });
  return { ...command, args: [...args.slice(0, watchedWords), ...wrapped] };
}

/**
 * Makes the scripts of a read obey the permissions that hold when it runs, which may be after its node has caught up.
 * `versionsIn` returns the latest version of the user, and then the others that may be the true one. If only one of those
 * denies a call, the whole read gets the reply `inDoubt`, even if the script has caught the error.
 */
export function withCheckedCalls(
  command: Command,
  versionsIn: (applied: Users) => readonly User[],
  inDoubt: Reply,
): Command {
  const run: CommandSpec['run'] = (store, args, nowMs) => {
    const { users } = store.owner;
    const versions = versionsIn(users);
    if (versions.length === 0) return inDoubt;
    let isInDoubt = false;
    const onDenied = (user: User) => {
      isInDoubt ||= user !== versions[0];
    };
    users.readers = { users: versions, onDenied };
    try {
      const reply = command.spec.run(store, args, nowMs);
      return isInDoubt ? inDoubt : reply;
    } finally {
      users.readers = null;
    }
  };
  return { ...command, spec: { ...command.spec, run } };
}
