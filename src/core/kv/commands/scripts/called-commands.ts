/** Runs the commands that a script calls, after the checks that Redis makes, and charges the script for them. */

import { type ByteString, errorReply, integerReply, type Reply } from '../../../base/index.ts';
import { type Engine, ScriptLimitError } from '../../../lua/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import {
  arityUnder,
  type CommandSpec,
  hasRightArity,
  mayGrowMemory,
} from '../../command-spec/command.ts';
import { outOfMemoryReply } from '../../costs/growth.ts';
import { isLimitReply } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import type { User } from '../../store/user.ts';
import { mayDoAll } from '../../store/user.ts';
import { hasBlockBeforeStreams } from '../keyword-search.ts';
import { reachesBlock } from '../streams/reading.ts';
import { denialOf, describeDenial, type JudgedCommand } from '../users/permissions.ts';
import { mayWait } from '../waiting.ts';
import type { Callee } from './callees.ts';
import { aclCheckSteps, commandSteps, messageSteps } from './command-steps.ts';
import { readOnlyReply, refuseWrite } from './plain-commands.ts';
import type { ScriptProtocol } from './script-replies.ts';
export interface ScriptScope {
  /** The selected database. */
  store: Store;
  readonly nowMs: number;
  readonly isReadOnly: boolean;
  /** The script is aborted when the store's memory use exceeds this. */
  readonly usedBytesMax: number;
  /** The store's `writtenKeyBytes` when the script began. */
  readonly writtenKeyBytesBefore: number;
  protocol: ScriptProtocol;
  publishedBytes: number;
  /** True if the script has the flag `allow-oom`, or has written already. As in Redis, it then gets no OOM error. */
  mayExceedMemory: boolean;
}

/**
 * Limits the keyspace events that a node holds back until a script ends. Each node chooses whether it has events, so the
 * limit counts the writes to keys instead.
 */
export const writtenKeyBytesMax = 256 * 1024 * 1024;

/** Non-data commands that Redis forbids in scripts. Data commands set `isRefusedInScripts` in their specs. */
const refusedNames = new Set(
  (
    'acl asking auth bgrewriteaof bgsave client cluster config debug discard eval eval_ro evalsha ' +
    'evalsha_ro exec failover fcall fcall_ro function hello latency module monitor multi psubscribe ' +
    'psync punsubscribe quit replicaof reset role save script shutdown slaveof slowlog ssubscribe ' +
    'subscribe sunsubscribe sync unsubscribe unwatch watch'
  ).split(' '),
);

/** Commands that Redis lets scripts call, but whose reply would differ between nodes. WAITAOF is forbidden there too. */
const localNames = new Set(
  'command info lastsave memory pubsub readonly readwrite waitaof'.split(' '),
);

/** Longer than any subcommand, so that a huge argument is not converted to lower case. */
const subcommandCharsMax = 32;

const unknown = errorReply('ERR Unknown Redis command called from script');
const refused = errorReply('ERR This Redis command is not allowed from script');
const invalidCheck = errorReply('ERR Invalid command passed to redis.acl_check_cmd()');
const wrongArity = errorReply('ERR Wrong number of args calling Redis command from script');

/** Runs a command, and charges the script for it. `spelling` is the command's name as the script gave it. */
export function runCharged(
  { interpreter: { meter } }: Engine,
  scope: ScriptScope,
  callee: Callee,
  spelling: ByteString,
  args: Args,
): Reply {
  const { store } = scope;
  const { scripts, owner } = store;
  meter.spendSteps(commandSteps(store, callee.cost, args));
  if (owner.users.actor) meter.spendSteps(aclCheckSteps(store, callee.spec, args));
  const { spentSteps } = scripts;
  const reply = callee.isCallable
    ? runCommand(scope, callee, spelling, args)
    : runPlainCommand(scope, callee, args);
  // The command added its execution steps to the node-wide counter. Charge them to this script instead.
  const meteredSteps = scripts.spentSteps - spentSteps;
  scripts.spentSteps = spentSteps;
  meter.spendSteps(meteredSteps);
  return reply;
}

function runCommand(scope: ScriptScope, callee: Callee, spelling: ByteString, args: Args): Reply {
  const { store } = scope;
  const { owner } = store;
  const { rules } = owner;
  const spec = callee.spec as CommandSpec;
  if (rules.unknownToScripts.includes(callee.name)) return unknown;
  const malformed = malformationOf(spec, args, rules);
  if (malformed) return malformed;
  const denied = denialFor(store, spec, args);
  if (denied) return denied;
  const refusal = callee.isWrite && beginWrite(scope, spec, args);
  if (refusal) return refusal;
  // PFCOUNT counts as a write where a script is declared read-only, but not where a follower runs it as a read.
  if (scope.isReadOnly && spec.isPausedWithWrites && rules.repliesAs72 && !store.scripts.refusal)
    return readOnlyReply;
  if (callee.readsStreams && asksToBlock(spec, args, rules))
    return errorReply(`ERR ${spelling} command is not allowed with BLOCK option from scripts`);
  const reply = spec.check?.(args, rules) ?? spec.run(store, args, scope.nowMs);
  if (reply.type === 'error' && isLimitReply(reply) && rules.undoesEndedScripts)
    throw new ScriptLimitError(
      `the script was ended at a limit: ${reply.text.replace(/^ERR /, '')}`,
    );
  checkWrites(scope);
  return reply;
}

/** Returns the error for an unknown subcommand or a wrong number of arguments. */
function malformationOf(spec: CommandSpec, args: Args, rules: RuleSet): Reply | null {
  if (!hasRightArity(arityUnder(rules, spec), args.length)) return wrongArity;
  if (!rules.repliesAs72 || !spec.subcommands) return null;
  const word = args[0]?.slice(0, subcommandCharsMax).toLowerCase() ?? '';
  if (!Object.hasOwn(spec.subcommands, word)) return unknown;
  return spec.checkSubcommand?.(args) ? wrongArity : null;
}

function asksToBlock(spec: CommandSpec, args: Args, rules: RuleSet): boolean {
  if (rules.repliesAs72) return reachesBlock(args, spec.name === 'xreadgroup');
  return rules.parsesKeywords ? mayWait({ spec, args }) : hasBlockBeforeStreams(args);
}

function checkWrites({ store, usedBytesMax, writtenKeyBytesBefore }: ScriptScope): void {
  const { rules, usedBytes, writtenKeyBytes } = store.owner;
  if (usedBytes > usedBytesMax)
    throw new ScriptLimitError(
      `the script was ended since it stored more than ${rules.grownBytesMax} bytes`,
    );
  if (rules.runsScriptsAs72 && writtenKeyBytes - writtenKeyBytesBefore > writtenKeyBytesMax)
    throw new ScriptLimitError(
      `the script was ended since it wrote to more than ${writtenKeyBytesMax} bytes of keys`,
    );
}

/** Returns the error if the script may not run a write command now. */
function beginWrite(scope: ScriptScope, spec: CommandSpec, args: Args): Reply | null {
  const { store, isReadOnly, mayExceedMemory } = scope;
  if (isReadOnly) return refuseWrite(store, spec.name, args);
  if (store.owner.isFull && !mayExceedMemory && mayGrowMemory({ spec, args }))
    return outOfMemoryReply;
  scope.mayExceedMemory = true;
  return null;
}

function runPlainCommand(scope: ScriptScope, callee: Callee, args: Args): Reply {
  const command = callee.plain;
  if (!command) return isForbidden(callee, scope.store.owner.rules) ? refused : unknown;
  const [countMin, countMax] = command.argCount;
  if (args.length < countMin || args.length > countMax) return wrongArity;
  return denialFor(scope.store, command, args) ?? command.run(args, scope);
}

function isForbidden({ name, spec }: Callee, rules: RuleSet): boolean {
  return (
    spec?.since !== undefined ||
    refusedNames.has(name) ||
    (rules.runsScriptsAs72 && localNames.has(name))
  );
}

/** Implements redis.acl_check_cmd. The reply is 1 if the script's user may run the command, and otherwise 0. */
export function checkPermission(
  { interpreter: { meter } }: Engine,
  { store }: ScriptScope,
  callee: Callee,
  _spelling: ByteString,
  args: Args,
): Reply {
  const { spec, plain, name } = callee;
  const { users, rules } = store.owner;
  meter.spendSteps(messageSteps(store, args) + args.length + aclCheckSteps(store, spec, args));
  const command = spec?.since === undefined ? plain : spec;
  if (command) return integerReply(denialFor(store, command, args) ? 0 : 1);
  if (!isForbidden(callee, rules)) return invalidCheck;
  // Only the server knows the categories of the remaining commands.
  const judged = users.readers?.users ?? (users.actor ? [users.actor] : []);
  if (judged.every(mayDoAll)) return integerReply(1);
  return errorReply(`ERR redis.acl_check_cmd() cannot check '${name}' for a restricted user`);
}

function denialFor(store: Store, command: JudgedCommand, args: Args): Reply | null {
  const { actor, readers } = store.owner.users;
  if (!actor && !readers) return null;
  const deny = (user: User) => denialOf(user, command, args, store.owner.rules);
  const user = readers ? readers.users.find(deny) : actor;
  if (!user) return null;
  readers?.onDenied(user);
  const denial = deny(user);
  if (!denial || !store.owner.rules.runsScriptsAs72) return denial && denialsOf70[denial.reason];
  return errorReply(`ERR ACL failure in script: ${describeDenial(user, denial)}`);
}

const denialsOf70 = {
  command: errorReply("ERR The user executing the script can't run this command or subcommand"),
  key: errorReply(
    "ERR The user executing the script can't access at least one of the keys mentioned in the command arguments",
  ),
  channel: errorReply(
    "ERR The user executing the script can't publish to the channel mentioned in the command",
  ),
};
