/** Applies a user's permissions to scripts, whose commands are known only while they run. */

import type { ByteString } from '../../../core/base/index.ts';
import {
  type Command,
  type CommandSpec,
  findCommand,
  onBehalfOf,
  scriptOwnerOf,
  transactionWords,
  type User,
} from '../../../core/kv/index.ts';
import type { Replica } from '../../../core/replica/index.ts';
import { type Caller, unconfirmed } from './gate.ts';
import type { KnownUsers } from './known-users.ts';
import { nodeUserName, ownUser } from './login.ts';

/** Wraps a script, or each script of a transaction, to run as the user that the gate has named, if any. */
export function withScriptsAs(user: User | null, command: Command, replica: Replica): Command {
  return user ? withOwner(scriptOwnerOf(user, replica.machine.keyspace.rules), command) : command;
}

function withOwner(owner: ByteString, command: Command): Command {
  const { spec, args } = command;
  if (!spec.internalTo)
    return spec.runsScript?.(args) ? onBehalfOf(owner, command, findCommand) : command;
  // A client may have wrapped the script itself, under another user's name.
  if (spec.runsScript) return { ...command, args: [owner, ...args.slice(1)] };
  const parts = transactionWords(spec.name, args);
  if (!parts?.some(([name = '']) => findCommand(name)?.runsScript)) return command;
  const watchedWords = parts.reduce((left, words) => left - 1 - words.length, args.length);
  const wrapped = parts.flatMap(([name = '', ...rest]) => {
    const inner = findCommand(name);
    const part = inner?.runsScript && withOwner(owner, { spec: inner, args: rest });
    const words = part ? [part.spec.name, ...part.args] : [name, ...rest];
    return [`${words.length}`, ...words];
  });
  return { ...command, args: [...args.slice(0, watchedWords), ...wrapped] };
}

/**
 * Makes the scripts of a read obey the permissions that hold when it runs, which may be after its node has caught up.
 * If a call is denied only by a version of the user that may not be the true one, the whole read gets LOADING, even if the
 * script has caught the error.
 */
export function withCheckedCalls(known: KnownUsers, caller: Caller, command: Command): Command {
  const { login } = caller.forwarded ?? caller;
  if (login.name === nodeUserName) return command;
  const run: CommandSpec['run'] = (store, args, nowMs) => {
    const { users } = store.owner;
    const applied = users.get(login.name);
    const [latest, ...others] = known.versionsOf(login.name);
    const stored =
      known.state === 'confirmed'
        ? [applied]
        : [latest, applied, ...(caller.forwarded ? [] : others)];
    const versions = stored.flatMap((each) => ownUser(each, login) ?? []);
    if (versions.length === 0) return unconfirmed.reply;
    let isInDoubt = false;
    const onDenied = (user: User) => {
      isInDoubt ||= user !== versions[0];
    };
    users.readers = { users: versions, onDenied };
    try {
      const reply = command.spec.run(store, args, nowMs);
      return isInDoubt ? unconfirmed.reply : reply;
    } finally {
      users.readers = null;
    }
  };
  return { ...command, spec: { ...command.spec, run } };
}
