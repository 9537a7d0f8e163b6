/**
 * The internal logged commands that change ACL users, or run a script as a given user. src/node/server translates ACL
 * SETUSER, ACL DELUSER and EVAL into them.
 */

import {
  type ByteString,
  errorReply,
  integerReply,
  okReply,
  type Reply,
} from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import {
  type Command,
  type CommandSpec,
  type FindCommand,
  hasRightArity,
  mayGrowMemory,
} from '../../command-spec/command.ts';
import type { RuleSet } from '../../rule-sets.ts';
import { defaultUserName } from '../../store/default-user.ts';
import type { Store } from '../../store/store.ts';
import { countWords, ruleCountsOf, type User } from '../../store/user.ts';

const common = { group: 'server', kind: 'write', keys: null, growsMemory: false } as const;

const noSuchUser = errorReply('NOPERM the user of this command does not exist any more');
const malformed = errorReply('ERR a command of a user is its name and the words of the command');

/**
 * Applies ACL SETUSER. `secret` becomes the nodes' secret (`Users.secret`), unless one is already set.
 * `password` describes the configured password of the node that received the command, in ACL rules.
 */
function runSet(
  { owner: { users, rules: ruleSet } }: Store,
  [secret = '', password = '', name = '', ...rules]: Args,
  nowMs: number,
): Reply {
  users.replace(users.preview(name, rules, password, ruleSet), nowMs);
  // Never replace the inter-node secret, so that nodes that authenticated with it stay connected.
  if (users.secret === '') users.secret = secret;
  return okReply;
}

/** For estimating the running time of ACL SETUSER: this many rule comparisons count as about a microsecond. */
const rulesPerVisit = 64;

/** Estimates the running time of ACL SETUSER, which compares each new ACL rule with all earlier ones. */
function userVisits({ owner: { users } }: Store, [, , name = '', ...rules]: Args): number {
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
    summary: 'Applies ACL rules to a user, creating it if necessary.',
    internalTo: 'ACL SETUSER',
    cannotBeUndone: true,
    cost: { elements: null, sizes: [userVisits] },
    run: runSet,
  },
  {
    ...common,
    name: 'user_delete',
    arity: -2,
    summary: 'Removes ACL users, and returns how many existed.',
    internalTo: 'ACL DELUSER',
    cannotBeUndone: true,
    cost: { elements: null },
    run: runDelete,
  },
];

export function changesUsers(command: Pick<Command, 'spec'> | null): boolean {
  return command?.spec.name === 'user_set' || command?.spec.name === 'user_delete';
}

/** Returns the names of the users that a command sets or deletes. Empty for any other command. */
export function changedUserNames({ spec, args }: Command): readonly ByteString[] {
  if (spec.name === 'user_set') return args.slice(2, 3);
  return spec.name === 'user_delete' ? args : [];
}

/** The internal wrapper commands that run a script with an ACL user's permissions. */
const behalfNames = { write: 'for_user', read: 'for_user_ro' } as const;

/**
 * Returns the word by which a wrapper names its user, such as `ann 3`. The creation number keeps the script from running as
 * another user of that name, if entries before it delete the user and create it again.
 */
export function scriptOwnerOf({ name, birth }: User, rules: RuleSet): ByteString {
  return rules.hasScriptOwners && name !== defaultUserName ? `${name} ${birth}` : name;
}

function findScriptOwner({ users, rules }: Store['owner'], owner: ByteString): User | undefined {
  const [, name, birth] = (rules.hasScriptOwners && /^(.*) (\d+)$/s.exec(owner)) || [];
  if (name === undefined) return users.get(owner);
  const user = users.get(name);
  return user?.birth === Number(birth) ? user : undefined;
}

/** Wraps `command` in an internal command that runs it with the ACL permissions of `owner`, a word from `scriptOwnerOf`. */
export function onBehalfOf(
  owner: ByteString,
  { spec, args, ...where }: Command,
  find: FindCommand,
) {
  const outer = find(behalfNames[spec.kind]) as CommandSpec;
  return { ...where, spec: outer, args: [owner, spec.name, ...args] };
}

/** Builds the wrapper commands that run a script as a given user. `find` looks up the commands they may wrap. */
export function behalfCommands(find: FindCommand): readonly CommandSpec[] {
  return (['write', 'read'] as const).map((kind) => {
    const decode = ([, name = '', ...args]: Args): Command | null => {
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
      summary: 'Runs a script command with the permissions of an ACL user.',
      internalTo: 'EVAL or FCALL',
      runsScript: ([, name = '', ...args]) => {
        const spec = find(name);
        return spec?.kind === kind && (spec.runsScript?.(args) ?? false);
      },
      cost: { elements: null, multiplies: kind === 'write' },
      check: (args, rules) => {
        const command = decode(args);
        return command ? (command.spec.check?.(command.args, rules) ?? null) : malformed;
      },
      run: (store, args, nowMs) => runOnBehalf(store, args[0] ?? '', decode(args), nowMs),
    };
  });
}

function runOnBehalf(
  store: Store,
  owner: ByteString,
  command: Command | null,
  nowMs: number,
): Reply {
  const { users } = store.owner;
  const user = findScriptOwner(store.owner, owner);
  if (!command) return malformed;
  if (!user && !users.readers) return noSuchUser;
  users.actor = user ?? null;
  try {
    return command.spec.run(store, command.args, nowMs);
  } finally {
    users.actor = null;
  }
}
