/** The `redis` table that scripts see: redis.call, redis.pcall, the reply helpers and the constants. */

import { type ByteString, errorReply, type Reply, valueBytesMax } from '../../../base/index.ts';
import {
  type Engine,
  type Library,
  LuaError,
  type LuaTable,
  type LuaValue,
  ScriptLimitError,
  sha1,
} from '../../../lua/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import {
  arityUnder,
  type CommandSpec,
  type FindCommand,
  hasRightArity,
  mayGrowMemory,
} from '../../command-spec/command.ts';
import { outOfMemoryReply } from '../../costs/growth.ts';
import { isLimitReply } from '../../replies/refusal.ts';
import type { RedisVersion, RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import type { User } from '../../store/user.ts';
import { hasBlockBeforeStreams } from '../keyword-search.ts';
import { denialOf, type JudgedCommand } from '../users/permissions.ts';
import { mayWait } from '../waiting.ts';
import { type Callee, Callees } from './callees.ts';
import { aclCheckSteps, commandSteps } from './command-steps.ts';
import { plainCommands, refuseWrite } from './plain-commands.ts';
import { field, type ScriptProtocol, showDouble, toLua } from './script-replies.ts';

export interface ScriptScope {
  /** The selected database. */
  store: Store;
  readonly nowMs: number;
  readonly isReadOnly: boolean;
  /** The script is aborted when the store's memory use exceeds this. */
  readonly usedBytesMax: number;
  protocol: ScriptProtocol;
  publishedBytes: number;
  hasWritten: boolean;
}

/** Non-data commands that Redis forbids in scripts. Data commands set `isRefusedInScripts` in their specs. */
const refusedNames = new Set(
  (
    'acl asking auth bgrewriteaof bgsave client cluster config debug discard eval eval_ro evalsha ' +
    'evalsha_ro exec failover fcall fcall_ro function hello latency module monitor multi psubscribe ' +
    'psync punsubscribe quit replicaof reset role save script shutdown slaveof slowlog ssubscribe ' +
    'subscribe sunsubscribe sync unsubscribe unwatch watch'
  ).split(' '),
);

const unknown = errorReply('ERR Unknown Redis command called from script');
const refused = errorReply('ERR This Redis command is not allowed from script');
const wrongArity = errorReply('ERR Wrong number of args calling Redis command from script');

/** An upper bound on the length of command names. Looking up a longer name costs a script extra execution steps. */
const nameBytesMax = 32;

/** The fixed cost of redis.sha1hex in script execution steps, for hashing the final SHA-1 block. */
const hashSteps = 100;

const constants = {
  LOG_DEBUG: 0,
  LOG_VERBOSE: 1,
  LOG_NOTICE: 2,
  LOG_WARNING: 3,
  REPL_NONE: 0,
  REPL_AOF: 1,
  REPL_SLAVE: 2,
  REPL_REPLICA: 2,
  REPL_ALL: 3,
};

function versionConstants(version: RedisVersion) {
  const number = version.split('.').reduce((sum, part) => 256 * sum + Number(part), 0);
  return { REDIS_VERSION: version, REDIS_VERSION_NUM: number };
}

/** Builds the `redis` table. `scope` returns the running script's context, and `find` looks up a command. */
export function redisLibrary(
  engine: Engine,
  scope: () => ScriptScope,
  find: FindCommand,
  rules: RuleSet,
): LuaTable {
  const { interpreter } = engine;
  const raise = (text: string): never => {
    throw new LuaError(errorTable(engine, text), interpreter.place);
  };
  const callees = new Callees(find);
  const run = (values: readonly LuaValue[]): LuaValue => {
    if (values.length === 0)
      return errorTable(engine, 'Please specify at least one argument for this redis lib call');
    const name = wordOf(engine, values[0], rules);
    const args = name === undefined ? null : argsOf(engine, name, values, rules);
    if (name === undefined || args === null)
      return errorTable(engine, 'Lua redis lib command arguments must be strings or integers');
    if (name.length > nameBytesMax) interpreter.meter.surcharge(name.length >> 2);
    const running = scope();
    const reply = runCharged(engine, running, callees.get(name), name, args);
    return toLua(engine, reply, running.protocol);
  };
  const functions: Library = {
    call: (args) => {
      const value = run(args);
      const isError = typeof value === 'object' && 'get' in value && value.get('err') !== undefined;
      if (isError) throw new LuaError(value, interpreter.place);
      return [value];
    },
    pcall: (args) => [run(args)],
    error_reply: (args) => [reply(engine, args, errorText)],
    status_reply: (args) => [reply(engine, args, null)],
    sha1hex: (args) => {
      if (args.length !== 1) raise('wrong number of arguments');
      const text = engine.check.text(args, 1);
      interpreter.meter.spendSteps(text.length);
      interpreter.meter.surcharge(hashSteps);
      return [sha1(text)];
    },
    setresp: (args) => {
      if (args.length !== 1) raise('redis.setresp() requires one argument.');
      const [version] = args;
      if (version !== 2 && version !== 3) return raise('RESP version must be 2 or 3.');
      scope().protocol = version;
      return [];
    },
    log: (args) => {
      if (args.length < 2) raise('redis.log() requires two arguments or more.');
      const level =
        typeof args[0] === 'number'
          ? args[0]
          : raise('First argument must be a number (log level).');
      if (level < constants.LOG_DEBUG || level > constants.LOG_WARNING)
        raise('Invalid debug level.');
      return [];
    },
    // No-ops: the log always replicates the script itself, and there is no debugger.
    replicate_commands: () => [true],
    set_repl: () => [],
    breakpoint: () => [false],
    debug: () => [],
  };
  return engine.library(functions, { ...constants, ...versionConstants(rules.redisVersion) });
}

function errorTable(engine: Engine, text: string): LuaTable {
  return field(engine, 'err', `ERR ${text}`);
}

function reply(
  engine: Engine,
  args: readonly LuaValue[],
  convert: ((text: ByteString) => ByteString) | null,
): LuaTable {
  const [text] = args;
  if (args.length !== 1 || typeof text !== 'string') {
    return errorTable(engine, 'wrong number or type of arguments');
  }
  if (convert === null) return field(engine, 'ok', text);
  engine.interpreter.meter.surcharge(text.length >> 2);
  engine.interpreter.meter.surchargeBytes(text.length);
  return field(engine, 'err', convert(text));
}

/** Normalizes the argument of redis.error_reply to `CODE message`, dropping an optional leading `-`. */
function errorText(text: ByteString): ByteString {
  const plain = text.startsWith('-') ? text.slice(1) : text;
  const at = plain.indexOf(' ');
  const [code, message] = at === -1 ? ['ERR', plain] : [plain.slice(0, at), plain.slice(at + 1)];
  let [start, end] = [0, message.length];
  while (isLineEnd(message[start])) start += 1;
  while (end > start && isLineEnd(message[end - 1])) end -= 1;
  return `${code} ${message.slice(start, end)}`;
}

function isLineEnd(char: string | undefined): boolean {
  return char === '\r' || char === '\n';
}

/** Converts an argument of redis.call to a string. Returns undefined if it is invalid. */
function wordOf(engine: Engine, value: LuaValue, rules: RuleSet): ByteString | undefined {
  if (typeof value === 'string') return value;
  if (typeof value !== 'number') return undefined;
  // Redis 7.2 passes a whole number as an integer, which has no negative zero.
  return showDouble(engine, value === 0 && rules.repliesAs72 ? 0 : value, rules);
}

/** Converts the arguments of redis.call that follow the command's name. Returns null if one is invalid. */
function argsOf(
  engine: Engine,
  name: ByteString,
  values: readonly LuaValue[],
  rules: RuleSet,
): Args | null {
  const args = values.slice(1);
  let bytes = name.length;
  for (let at = 0; at < args.length; at += 1) {
    const word = wordOf(engine, args[at], rules);
    if (word === undefined) return null;
    args[at] = word;
    bytes += word.length;
  }
  if (engine.interpreter.meter.isStrict) checkSize(values.length, bytes);
  return args as Args;
}

/** The maximum number of arguments to one redis.call, and their maximum total size. */
const wordsMax = 1024 * 1024;
const wordBytesMax = 2 * valueBytesMax;

/**
 * Aborts the script if the arguments of a redis.call are too many or too large. A script can pass one large string many
 * times at almost no cost, but the command then has to read it each time.
 */
function checkSize(wordCount: number, bytes: number): void {
  if (wordCount <= wordsMax && bytes <= wordBytesMax) return;
  const limit = wordCount > wordsMax ? `${wordsMax} arguments` : `${wordBytesMax} bytes`;
  throw new ScriptLimitError(
    `the script was ended since it called a command with more than ${limit}`,
  );
}

/** Runs a command, and charges the script for it. `spelling` is the command's name as the script gave it. */
function runCharged(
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
  if (!hasRightArity(arityUnder(rules, spec), args.length)) return wrongArity;
  const denied = denialFor(store, spec, args);
  if (denied) return denied;
  const refusal = callee.isWrite && beginWrite(scope, spec, args);
  if (refusal) return refusal;
  if (
    callee.readsStreams &&
    (rules.parsesKeywords ? mayWait({ spec, args }) : hasBlockBeforeStreams(args))
  )
    return errorReply(`ERR ${spelling} command is not allowed with BLOCK option from scripts`);
  const reply = spec.check?.(args, rules) ?? spec.run(store, args, scope.nowMs);
  if (reply.type === 'error' && isLimitReply(reply) && rules.undoesEndedScripts)
    throw new ScriptLimitError(
      `the script was ended at a limit: ${reply.text.replace(/^ERR /, '')}`,
    );
  if (owner.usedBytes <= scope.usedBytesMax) return reply;
  throw new ScriptLimitError(
    `the script was ended since it stored more than ${rules.grownBytesMax} bytes`,
  );
}

/** Returns the error if the script may not run a write command now. */
function beginWrite(scope: ScriptScope, spec: CommandSpec, args: Args): Reply | null {
  const { store, isReadOnly, hasWritten } = scope;
  if (isReadOnly) return refuseWrite(store, spec.name, args);
  // As in Redis, only a script's first write can fail with OOM.
  if (store.owner.isFull && !hasWritten && mayGrowMemory({ spec, args })) return outOfMemoryReply;
  scope.hasWritten = true;
  return null;
}

function runPlainCommand(scope: ScriptScope, { name, spec }: Callee, args: Args): Reply {
  if (spec?.isRefusedInScripts) return refused;
  const command = plainCommands.get(name);
  if (!command) return refusedNames.has(name) ? refused : unknown;
  const [countMin, countMax] = command.argCount;
  if (args.length < countMin || args.length > countMax) return wrongArity;
  return denialFor(scope.store, command, args) ?? command.run(args, scope);
}

function denialFor(store: Store, command: JudgedCommand, args: Args): Reply | null {
  const { actor, readers } = store.owner.users;
  if (!actor && !readers) return null;
  const deny = (user: User) => denialOf(user, command, args, store.owner.rules);
  const user = readers ? readers.users.find(deny) : actor;
  if (!user) return null;
  readers?.onDenied(user);
  const denial = deny(user);
  return denial && deniedReplies[denial.reason];
}

const deniedReplies = {
  command: errorReply("ERR The user executing the script can't run this command or subcommand"),
  key: errorReply(
    "ERR The user executing the script can't access at least one of the keys mentioned in the command arguments",
  ),
  channel: errorReply(
    "ERR The user executing the script can't publish to the channel mentioned in the command",
  ),
};
