/**
 * Runs Redis functions. A library's top-level code is re-executed before every call, so that its variables never depend
 * on which earlier calls this node has run.
 */

import type { ByteString, Reply } from '../../../base/index.ts';
import {
  Engine,
  isFunction,
  LuaError,
  type LuaFunction,
  type LuaTable,
  type LuaValue,
  type Prototype,
  ScriptLimitError,
  type ScriptLimits,
  showValue,
} from '../../../lua/index.ts';
import type { FindCommand } from '../../command-spec/command.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import {
  type FoundFunction,
  type FunctionLibrary,
  functionsMax,
  type LibraryFunction,
} from '../../store/function-libraries.ts';
import type { Store } from '../../store/store.ts';
import type { Call } from './calls.ts';
import { type CompiledTexts, chargeCompiling, warmBytesMax } from './compiled-texts.ts';
import { invalidName, isLibraryName, readLibraryHeader } from './library-header.ts';
import { messageOf, RedisEngine, type RunScope } from './redis-engine.ts';
import { scriptFlags } from './script-header.ts';
import { globalsOf, loadingLibrary } from './script-library.ts';
import { field, isTable, onOneLine } from './script-replies.ts';

const librarySource = '@user_function';

interface Registered extends LibraryFunction {
  readonly callback: LuaFunction;
}

export class FunctionRunner {
  readonly #redis: RedisEngine;
  /**
   * The engine for FUNCTION LOAD, where Redis offers almost no globals. Before a call, the top-level code runs with all
   * of them, because a library that was loaded under an old rule set may use any. Null under those rule sets.
   */
  readonly #loader: Engine | null = null;
  /** A library as compiled for `#loader`, for as long as its form for calls is cached. Applications load it at each start. */
  readonly #forLoading = new WeakMap<Prototype, Prototype>();
  readonly #texts: CompiledTexts;
  /** Collects the functions that a library registers, by name. Null unless its top-level code is running. */
  #registered: Map<ByteString, Registered> | null = null;

  /** `find` resolves the command names that a Lua function passes to redis.call. */
  constructor(find: FindCommand, texts: CompiledTexts, rules: RuleSet) {
    this.#texts = texts;
    this.#redis = new RedisEngine(find, rules, (engine, redis) => this.#addRegister(engine, redis));
    if (!rules.runsScriptsAs72) return;
    const extend = (engine: Engine) => {
      const redis = loadingLibrary(engine, rules);
      this.#addRegister(engine, redis);
      return globalsOf(redis, rules);
    };
    this.#loader = new Engine(extend, { isBare: true });
  }

  /** Runs a library's top-level code, and returns its name and functions. Refuses an invalid library. */
  load({ scripts, owner }: Store, code: ByteString): FunctionLibrary {
    const { name } = readLibraryHeader(code);
    const engine = this.#loader ?? this.#redis.engine;
    // Compile for the calls now, while the peers expect a long turn.
    const forCalls = this.#compile(code);
    const program =
      this.#forLoading.get(forCalls) ?? (this.#loader ? compileLibrary(engine, code) : forCalls);
    if (this.#loader) this.#forLoading.set(forCalls, program);
    const limits = owner.rules.scriptLimits;
    try {
      const functions = this.#register(engine, program, 0, limits);
      if (functions.size === 0) return refuseCommand('ERR No functions registered');
      const facts = [...functions.values()].map(({ callback: _, ...each }) => each);
      return { name, code, functions: facts };
    } catch (error) {
      if (error instanceof ScriptLimitError)
        return refuseCommand(`ERR Error registering functions: ERR ${error.message}`);
      if (!(error instanceof LuaError)) throw error;
      return refuseCommand(
        onOneLine(`ERR Error registering functions: ${messageOf(error, engine)}`),
      );
    } finally {
      if (limits.isStrict) scripts.spentSteps += engine.interpreter.meter.spentSteps;
      engine.reset();
    }
  }

  run({ library, name, flags }: FoundFunction, call: Call, scope: RunScope): Reply {
    if (scope.store.scripts.libraries.bytes > warmBytesMax)
      chargeCompiling(scope.store, library.code);
    const program = this.#compile(library.code);
    return this.#redis.run(name, scope, flags, (limits) => {
      const { engine } = this.#redis;
      const callback = this.#register(engine, program, call.seed, limits).get(name)?.callback;
      const lists = [engine.list(call.keys), engine.list(call.args)];
      engine.interpreter.roots = [callback, ...lists];
      return engine.interpreter.call(callback, lists);
    });
  }

  #compile(code: ByteString): Prototype {
    const { ruleSet, engine } = this.#redis;
    return this.#texts.use('library', ruleSet, code, () => compileLibrary(engine, code));
  }

  #register(
    engine: Engine,
    program: Prototype,
    seed: number,
    limits: ScriptLimits,
  ): ReadonlyMap<ByteString, Registered> {
    const registered = new Map<ByteString, Registered>();
    this.#registered = registered;
    try {
      this.#redis.withoutScope(() => engine.run(program, { seed, limits }));
    } finally {
      this.#registered = null;
    }
    return registered;
  }

  #addRegister(engine: Engine, redis: LuaTable): void {
    const fail = (text: string): never => {
      const { isExact, place } = engine.interpreter;
      throw new LuaError(field(engine, 'err', `ERR ${text}`), isExact ? place : null);
    };
    const register = (args: LuaValue[]) => {
      const all = this.#registered;
      if (!all) return fail('redis.register_function can only be called on FUNCTION LOAD command');
      engine.interpreter.meter.surcharge(registerSteps + flagCount(args[0]));
      const made = readRegistration(args, { fail, isExact: engine.interpreter.isExact });
      // Charge extra for a very long name, because the Map lookup may compare it with every registered name.
      engine.interpreter.meter.surcharge(
        (made.name.length >> 4) * (made.name.length > shortNameBytesMax ? 1 + all.size : 1),
      );
      if (!isLibraryName(made.name)) fail(invalidName);
      if (all.has(made.name)) fail('Function already exists in the library');
      if (all.size >= functionsMax)
        fail(`a library cannot have more than ${functionsMax} functions`);
      all.set(made.name, made);
      return [];
    };
    redis.set('register_function', engine.interpreter.newFunction(register));
  }
}

function compileLibrary(engine: Engine, code: ByteString): Prototype {
  try {
    return engine.compile(readLibraryHeader(code).text, librarySource);
  } catch (error) {
    if (error instanceof ScriptLimitError) return refuseCommand(`ERR ${error.message}`);
    if (!(error instanceof LuaError)) throw error;
    return refuseCommand(onOneLine(`ERR Error compiling function: ${error.value}`));
  }
}

/** The cost in Lua steps of one call to redis.register_function. */
const registerSteps = 10;
const shortNameBytesMax = 1024;

/** Returns an upper bound on the length of the `flags` list in the named arguments of redis.register_function. */
function flagCount(named: LuaValue): number {
  const flags = isTable(named) ? named.get('flags') : undefined;
  return isTable(flags) ? flags.bytes >> 3 : 0;
}

const where = 'redis.register_function';

interface Reading {
  readonly fail: (text: string) => never;
  /** Whether keywords may be in any case, and numbers become strings as in Lua. */
  readonly isExact: boolean;
}

function readRegistration(args: readonly LuaValue[], reading: Reading): Registered {
  const { fail } = reading;
  const [first, second] = args;
  if (args.length < 1 || args.length > 2) fail(`wrong number of arguments to ${where}`);
  if (args.length === 1) {
    if (!isTable(first))
      return fail(
        `calling ${where} with a single argument is only applicable to Lua table (representing named arguments).`,
      );
    return readNamed(first, reading);
  }
  const name = textOf(first, reading) ?? fail(`first argument to ${where} must be a string`);
  if (!isFunction(second)) return fail(`second argument to ${where} must be a function`);
  return { name, description: null, flags: [], callback: second };
}

function readNamed(named: LuaTable, reading: Reading): Registered {
  const { fail } = reading;
  const given: Partial<Registered> = {};
  for (let found = named.next(undefined); found; found = named.next(found[0]))
    Object.assign(given, readArgument(found[0], found[1], reading));
  const { name, callback, description = null, flags = [] } = given;
  if (name === undefined) return fail(`${where} must get a function name argument`);
  if (callback === undefined) return fail(`${where} must get a callback argument`);
  return { name, description, flags, callback };
}

function readArgument(key: LuaValue, value: LuaValue, reading: Reading): Partial<Registered> {
  const { fail, isExact } = reading;
  const name = isExact ? lowerCaseOf(key, reading) : key;
  if (name === null) return fail(`named argument key given to ${where} is not a string`);
  const refuse = (what: string) => fail(`${name} argument given to ${where} must be a ${what}`);
  switch (name) {
    case 'function_name':
      return { name: textOf(value, reading) ?? refuse('string') };
    case 'description':
      return { description: textOf(value, reading) ?? refuse('string') };
    case 'callback':
      return { callback: isFunction(value) ? value : refuse('function') };
    case 'flags':
      return { flags: readFlags(value, reading) };
    default:
      return fail(`unknown argument given to ${where}`);
  }
}

function readFlags(value: LuaValue, reading: Reading): string[] {
  const { fail, isExact } = reading;
  if (!isTable(value))
    return fail(`flags argument to ${where} must be a table representing function flags`);
  const flags = new Set<string>();
  for (let at = 1; value.get(at) !== undefined; at += 1) {
    const flag = isExact ? lowerCaseOf(value.get(at), reading) : value.get(at);
    if (typeof flag !== 'string' || !scriptFlags.includes(flag)) return fail('unknown flag given');
    flags.add(flag);
  }
  return scriptFlags.filter((flag) => flags.has(flag));
}

function textOf(value: LuaValue, { isExact }: Reading): ByteString | null {
  if (typeof value !== 'number') return typeof value === 'string' ? value : null;
  return isExact ? showValue(value) : `${value}`;
}

/** A longer word is no keyword, and is cut so that converting it costs nothing. */
const keywordBytesMax = 32;

function lowerCaseOf(value: LuaValue, reading: Reading): ByteString | null {
  return textOf(value, reading)?.slice(0, keywordBytesMax).toLowerCase() ?? null;
}
