/** The `redis` table that scripts see: redis.call, redis.pcall, the reply helpers and the constants. */

import { type ByteString, valueBytesMax } from '../../../base/index.ts';
import {
  type Engine,
  type Library,
  LuaError,
  type LuaTable,
  type LuaValue,
  ScriptLimitError,
  sha1,
  toNumber,
  toText,
} from '../../../lua/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import type { FindCommand } from '../../command-spec/command.ts';
import type { RedisVersion, RuleSet } from '../../rule-sets.ts';
import { checkPermission, runCharged, type ScriptScope } from './called-commands.ts';
import { Callees } from './callees.ts';
import { asCText, field, showDouble, toLua, withoutLineEnds } from './script-replies.ts';

/** An upper bound on the length of command names. Looking up a longer name costs a script extra execution steps. */
const nameBytesMax = 32;

/** The fixed cost of redis.sha1hex in script execution steps, for hashing the final SHA-1 block. */
const hashSteps = 100;

const logLevels = {
  LOG_DEBUG: 0,
  LOG_VERBOSE: 1,
  LOG_NOTICE: 2,
  LOG_WARNING: 3,
};

const replicationFlags = {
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

/**
 * Builds the `redis` table. `scope` returns the running script's context, and `find` looks up a command. A library of
 * functions gets the table without the members that only EVAL has.
 */
export function redisLibrary(
  engine: Engine,
  scope: () => ScriptScope,
  find: FindCommand,
  rules: RuleSet,
  isForEval: boolean,
): LuaTable {
  const { call, pcall, acl_check_cmd } = callFunctions(
    engine,
    scope,
    new Callees(find, rules),
    rules,
  );
  // Old logs need the members in this order, which `pairs` can show.
  const functions: Library = {
    call,
    pcall,
    error_reply: (args) => [reply(engine, args, (text) => errorText(asCText(text, rules)))],
    status_reply: (args) => [reply(engine, args, null)],
    sha1hex: (args) => [hash(engine, args, rules)],
    setresp: (args) => {
      if (args.length !== 1) raise(engine, 'redis.setresp() requires one argument.');
      const version = intOf(engine, args[0], rules);
      if (version !== 2 && version !== 3) return raise(engine, 'RESP version must be 2 or 3.');
      scope().protocol = version;
      return [];
    },
    log: (args) => log(engine, args, rules),
    // No-ops: the log always replicates the script itself, and there is no debugger.
    ...(isForEval && { replicate_commands: () => [true] }),
    set_repl: (args) => (rules.runsScriptsAs72 ? checkReplication(engine, args, rules) : []),
    ...(isForEval && { breakpoint: () => [false], debug: () => [] }),
    ...(rules.runsScriptsAs72 && { acl_check_cmd }),
  };
  return engine.library(functions, {
    ...logLevels,
    ...replicationFlags,
    ...versionConstants(rules.redisVersion),
  });
}

/** Builds the `redis` table that a library's top-level code sees during FUNCTION LOAD, less `register_function`. */
export function loadingLibrary(engine: Engine, rules: RuleSet): LuaTable {
  const constants = { ...logLevels, ...versionConstants(rules.redisVersion) };
  const table = engine.library({ log: (args) => log(engine, args, rules) }, constants);
  table.metatable = engine.strictMetatable();
  return table;
}

/** Returns the globals that name the `redis` table. Valkey calls it `server` too. */
export function globalsOf(redis: LuaTable, rules: RuleSet): Readonly<Record<string, LuaTable>> {
  return rules.runsScriptsAs72 ? { redis, server: redis } : { redis };
}

/** Returns the functions whose arguments are a command. */
function callFunctions(engine: Engine, scope: () => ScriptScope, callees: Callees, rules: RuleSet) {
  const { interpreter } = engine;
  const run = (values: readonly LuaValue[], handle: typeof runCharged): LuaValue => {
    if (values.length === 0)
      return errorTable(engine, 'Please specify at least one argument for this redis lib call');
    const name = wordOf(engine, values[0], rules);
    const args = name === undefined ? null : argsOf(engine, name, values, rules);
    if (name === undefined || args === null)
      return errorTable(engine, 'Lua redis lib command arguments must be strings or integers');
    if (name.length > nameBytesMax) interpreter.meter.surcharge(name.length >> 2);
    const running = scope();
    const reply = handle(engine, running, callees.get(name), name, args);
    const value = toLua(engine, reply, running.protocol);
    if (reply.type === 'error' && handle === runCharged && rules.runsScriptsAs72)
      (value as LuaTable).set('ignore_error_stats_update', true);
    return value;
  };
  const unlessError = (value: LuaValue): LuaValue => {
    const isError = typeof value === 'object' && 'get' in value && value.get('err') !== undefined;
    if (isError) throw new LuaError(value, interpreter.place);
    return value;
  };
  return {
    call: (args) => [unlessError(run(args, runCharged))],
    pcall: (args) => [run(args, runCharged)],
    acl_check_cmd: (args) => [unlessError(run(args, checkPermission)) === 1],
  } satisfies Library;
}

function raise(engine: Engine, text: string): never {
  throw new LuaError(errorTable(engine, text), engine.interpreter.place);
}

/** Converts an argument as C's cast to `int` does on x86-64. Undefined if it is not a number. */
function intOf({ interpreter }: Engine, value: LuaValue, rules: RuleSet): number | undefined {
  if (!rules.runsScriptsAs72) return typeof value === 'number' ? value : undefined;
  const number = toNumber(interpreter, value);
  if (number === undefined) return undefined;
  return Math.abs(number) < 2 ** 31 ? number | 0 : -(2 ** 31);
}

function hash(engine: Engine, args: LuaValue[], rules: RuleSet): ByteString {
  const { meter } = engine.interpreter;
  if (args.length !== 1) raise(engine, 'wrong number of arguments');
  const text = rules.runsScriptsAs72 ? (toText(meter, args[0]) ?? '') : engine.check.text(args, 1);
  meter.spendSteps(text.length);
  meter.surcharge(hashSteps);
  return sha1(text);
}

function log(engine: Engine, args: readonly LuaValue[], rules: RuleSet): LuaValue[] {
  if (args.length < 2) raise(engine, 'redis.log() requires two arguments or more.');
  const level =
    intOf(engine, args[0], rules) ?? raise(engine, 'First argument must be a number (log level).');
  if (level < logLevels.LOG_DEBUG || level > logLevels.LOG_WARNING)
    raise(engine, 'Invalid debug level.');
  return [];
}

function checkReplication(engine: Engine, args: readonly LuaValue[], rules: RuleSet): LuaValue[] {
  if (args.length !== 1) raise(engine, 'redis.set_repl() requires one argument.');
  if ((intOf(engine, args[0], rules) ?? 0) & ~replicationFlags.REPL_ALL)
    raise(engine, 'Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.');
  return [];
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
  return `${code} ${withoutLineEnds(message.replace(/^[\r\n]+/, ''))}`;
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
