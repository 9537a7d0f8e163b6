/**
 * The commands of the log that change users, and those that run a script on behalf of one. Clients know
 * them as ACL SETUSER, ACL DELUSER and EVAL; src/node/server makes these of them.
 */

import {
  type ByteString,
  errorReply,
  integerReply,
  okReply,
  type Reply,
} from '../../../base/index.js';
import {
  type Command,
  type CommandSpec,
  type FindCommand,
  hasRightArity,
  mayGrowMemory,
} from '../../spec/command.js';
import type { Store } from '../../store/store.js';
import { countWords, ruleCountsOf, type User } from '../../store/user.js';

const common = { group: 'server', kind: 'write', keys: null, growsMemory: false } as const;

const noSuchUser = errorReply('NOPERM the user of this command does not exist any more');
const malformed = errorReply('ERR a command of a user is its name and the words of the command');

/** `args` are a new secret, the rule of the first password of the default user, the name and its rules. */
function runSet(
  { owner: { users } }: Store,
  [secret = '', password = '', name = '', ...rules]: readonly ByteString[],
): Reply {
  users.set(users.preview(name, rules, password));
  // Nodes that know the first secret stay connected.
  if (users.secret === '') users.secret = secret;
  return okReply;
}

/** How many rules are compared with a new one in the time of a visit. */
const rulesPerVisit = 64;

/** Foresees `runSet`: each word of a rule is compared with those before it. */
function userVisits(
  { owner: { users } }: Store,
  [, , name = '', ...rules]: readonly ByteString[],
): number {
  const user = users.get(name);
  const counts = user ? ruleCountsOf(user) : { commands: 0, patterns: 0 };
  const held = counts.commands + counts.patterns + (user?.passwords.length ?? 0);
  const words = countWords(rules);
  return held + (words * (held + words / 2)) / rulesPerVisit;
}

function runDelete({ owner: { users } }: Store, names: readonly ByteString[]): Reply {
  return integerReply(names.filter((name) => users.delete(name)).length);
}

export const userCommands: readonly CommandSpec[] = [
  {
    ...common,
    name: 'user_set',
    arity: -4,
    summary: 'Adds rules to a user, as ACL SETUSER does.',
    internalTo: 'ACL SETUSER',
    cannotBeUndone: true,
    cost: { elements: null, sizes: [userVisits] },
    run: runSet,
  },
  {
    ...common,
    name: 'user_delete',
    arity: -2,
    summary: 'Deletes users, as ACL DELUSER does.',
    internalTo: 'ACL DELUSER',
    cannotBeUndone: true,
    cost: { elements: null },
    run: runDelete,
  },
];

/** Returns the arguments of a command of the log without the secret with which one begins. */
export function withoutSecret(name: string, args: readonly ByteString[]): readonly ByteString[] {
  return name === 'user_set' ? args.slice(2) : args;
}

/** The names of the commands that run another one on behalf of a user. */
const behalfNames = { write: 'for_user', read: 'for_user_ro' } as const;

/** Returns the command that runs `command` on behalf of a user. */
export function onBehalfOf(user: User, { spec, args, ...where }: Command, find: FindCommand) {
  const outer = find(behalfNames[spec.kind]) as CommandSpec;
  return { ...where, spec: outer, args: [user.name, spec.name, ...args] };
}

/** `find` knows the commands that may run on behalf of a user. */
export function behalfCommands(find: FindCommand): readonly CommandSpec[] {
  return (['write', 'read'] as const).map((kind) => {
    const decode = ([, name = '', ...args]: readonly ByteString[]): Command | null => {
      const spec = find(name);
      return spec?.kind === kind && hasRightArity(spec.arity, args.length) ? { spec, args } : null;
    };
    return {
      group: 'scripting',
      name: behalfNames[kind],
      kind,
      arity: -3,
      keys: null,
      growsMemory:
        kind === 'write' &&
        ((args) => {
          const command = decode(args);
          return command !== null && mayGrowMemory(command);
        }),
      needsDate: () => true,
      summary: 'Runs a script on behalf of a user, whose rules hold for what it calls.',
      internalTo: 'EVAL or FCALL',
      runsScript: ([, name = '', ...args]) => {
        const spec = find(name);
        return spec?.kind === kind && (spec.runsScript?.(args) ?? false);
      },
      cost: { elements: null, multiplies: kind === 'write' },
      check: (args) => {
        const command = decode(args);
        return command ? (command.spec.check?.(command.args) ?? null) : malformed;
      },
      run: (store, args, nowMs) => runOnBehalf(store, args[0] ?? '', decode(args), nowMs),
    };
  });
}

function runOnBehalf(
  store: Store,
  name: ByteString,
  command: Command | null,
  nowMs: number,
): Reply {
  const { users } = store.owner;
  const user = users.get(name);
  if (!command) return malformed;
  if (!user) return noSuchUser;
  users.actor = user;
  try {
    return command.spec.run(store, command.args, nowMs);
  } finally {
    users.actor = null;
  }
}
