/**
 * Runs Redis functions. A library's top-level code is re-executed before every call, so that its variables never depend
 * on which earlier calls this node has run.
 */

import type { ByteString, Reply } from '../../../base/index.ts';
import {
  type Engine,
  isFunction,
  LuaError,
  type LuaFunction,
  type LuaTable,
  type LuaValue,
  type Prototype,
  ScriptLimitError,
  type ScriptLimits,
} from '../../../lua/index.ts';
import type { FindCommand } from '../../command-spec/command.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import {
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
import { field, isTable, onOneLine } from './script-replies.ts';

const librarySource = '@user_function';

interface Registered extends LibraryFunction {
  readonly callback: LuaFunction;
}

export class FunctionRunner {
  readonly #redis: RedisEngine;
  readonly #texts: CompiledTexts;
  /** Collects the functions that a library registers, by name. Null unless its top-level code is running. */
  #registered: Map<ByteString, Registered> | null = null;

  /** `find` resolves the command names that a Lua function passes to redis.call. */
  constructor(find: FindCommand, texts: CompiledTexts, rules: RuleSet) {
    this.#texts = texts;
    this.#redis = new RedisEngine(find, rules, (engine, redis) => this.#addRegister(engine, redis));
  }

  /** Runs a library's top-level code, and returns its name and functions. Refuses an invalid library. */
  load({ scripts, owner }: Store, code: ByteString): FunctionLibrary {
    const { name } = readLibraryHeader(code);
    const program = this.#compile(code);
    const { engine } = this.#redis;
    const limits = owner.rules.scriptLimits;
    try {
      const functions = this.#register(program, 0, limits);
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

  run(library: FunctionLibrary, name: ByteString, call: Call, scope: RunScope): Reply {
    if (scope.store.scripts.libraries.bytes > warmBytesMax)
      chargeCompiling(scope.store, library.code);
    const program = this.#compile(library.code);
    return this.#redis.run(name, scope, (limits) => {
      const callback = this.#register(program, call.seed, limits).get(name)?.callback;
      const { engine } = this.#redis;
      const lists = [engine.list(call.keys), engine.list(call.args)];
      engine.interpreter.roots = [callback, ...lists];
      return engine.interpreter.call(callback, lists);
    });
  }

  #compile(code: ByteString): Prototype {
    try {
      return this.#texts.use('library', this.#redis.ruleSet, code, () =>
        this.#redis.engine.compile(readLibraryHeader(code).text, librarySource),
      );
    } catch (error) {
      if (error instanceof ScriptLimitError) return refuseCommand(`ERR ${error.message}`);
      if (!(error instanceof LuaError)) throw error;
      return refuseCommand(onOneLine(`ERR Error compiling function: ${error.value}`));
    }
  }

  #register(
    program: Prototype,
    seed: number,
    limits: ScriptLimits,
  ): ReadonlyMap<ByteString, Registered> {
    const registered = new Map<ByteString, Registered>();
    this.#registered = registered;
    try {
      this.#redis.withoutScope(() => this.#redis.engine.run(program, { seed, limits }));
    } finally {
      this.#registered = null;
    }
    return registered;
  }

  #addRegister(engine: Engine, redis: LuaTable): void {
    const fail = (text: string): never => {
      throw new LuaError(field(engine, 'err', `ERR ${text}`), null);
    };
    const register = (args: LuaValue[]) => {
      const all = this.#registered;
      if (!all) return fail('redis.register_function can only be called on FUNCTION LOAD command');
      engine.interpreter.meter.surcharge(registerSteps + flagCount(args[0]));
      const made = readRegistration(args, fail);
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

/** The cost in Lua steps of one call to redis.register_function. */
const registerSteps = 10;
const shortNameBytesMax = 1024;

/** Returns an upper bound on the length of the `flags` list in the named arguments of redis.register_function. */
function flagCount(named: LuaValue): number {
  const flags = isTable(named) ? named.get('flags') : undefined;
  return isTable(flags) ? flags.bytes >> 3 : 0;
}

const where = 'redis.register_function';

function readRegistration(args: readonly LuaValue[], fail: (text: string) => never): Registered {
  const [first, second] = args;
  if (args.length < 1 || args.length > 2) fail(`wrong number of arguments to ${where}`);
  if (args.length === 1) {
    if (!isTable(first))
      return fail(
        `calling ${where} with a single argument is only applicable to Lua table (representing named arguments).`,
      );
    return readNamed(first, fail);
  }
  const name = textOf(first) ?? fail(`first argument to ${where} must be a string`);
  if (!isFunction(second)) return fail(`second argument to ${where} must be a function`);
  return { name, description: null, flags: [], callback: second };
}

function readNamed(named: LuaTable, fail: (text: string) => never): Registered {
  const given: Partial<Registered> = {};
  for (let found = named.next(undefined); found; found = named.next(found[0]))
    Object.assign(given, readArgument(found[0], found[1], fail));
  const { name, callback, description = null, flags = [] } = given;
  if (name === undefined) return fail(`${where} must get a function name argument`);
  if (callback === undefined) return fail(`${where} must get a callback argument`);
  return { name, description, flags, callback };
}

function readArgument(
  key: LuaValue,
  value: LuaValue,
  fail: (text: string) => never,
): Partial<Registered> {
  const refuse = (what: string) => fail(`${key} argument given to ${where} must be a ${what}`);
  switch (key) {
    case 'function_name':
      return { name: textOf(value) ?? refuse('string') };
    case 'description':
      return { description: textOf(value) ?? refuse('string') };
    case 'callback':
      return { callback: isFunction(value) ? value : refuse('function') };
    case 'flags':
      return { flags: readFlags(value, fail) };
    default:
      return fail(`unknown argument given to ${where}`);
  }
}

function readFlags(value: LuaValue, fail: (text: string) => never): string[] {
  if (!isTable(value))
    return fail(`flags argument to ${where} must be a table representing function flags`);
  const flags = new Set<string>();
  for (let at = 1; value.get(at) !== undefined; at += 1) {
    const flag = value.get(at);
    if (typeof flag !== 'string' || !scriptFlags.includes(flag)) return fail('unknown flag given');
    flags.add(flag);
  }
  return scriptFlags.filter((flag) => flags.has(flag));
}

function textOf(value: LuaValue): ByteString | null {
  return typeof value === 'string' || typeof value === 'number' ? `${value}` : null;
}
