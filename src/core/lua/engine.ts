/**
 * A deterministic Lua 5.1 engine with the libraries that Redis offers. A result depends only on the program, its
 * globals, the seed and the limits; no state carries over between runs.
 *
 * Its limits count steps, memory and nesting depth. They are reached before any limit of the JavaScript engine, and a
 * script cannot catch the resulting error. The iteration order of tables and the results of arithmetic do not depend on
 * the JavaScript engine.
 *
 * We rejected `wasmoon`, `fengari` and Lua compiled to WebAssembly. Each has at least one of these problems: it
 * implements another version of Lua, the order of its `pairs` depends on memory addresses, or a step limit cannot
 * interrupt its library functions. We also rejected compiling Lua to JavaScript with `new Function`, because any bug in
 * that compiler could let a client run arbitrary code.
 */

import type { ByteString } from '../base/index.ts';
import { ArgumentReader } from './arguments.ts';
import { baseLibrary, type Library } from './base-library.ts';
import { bitLibrary } from './bit-library.ts';
import { compile } from './compiler.ts';
import type { CompilerHost } from './expression-compiler.ts';
import { Interpreter } from './interpreter.ts';
import { JsonDecoder } from './json-decoder.ts';
import { JsonEncoder } from './json-encoder.ts';
import { defaultJsonOptions, type JsonOptions, jsonSettings } from './json-options.ts';
import {
  compiledBytesPerByte,
  compileStepsPerByte,
  coroutineLibrary,
  loadFunctions,
  sourceBytesMax,
} from './load-library.ts';
import { mathLibrary } from './math-library.ts';
import { defaultLimits, ScriptLimitError, type ScriptLimits } from './meter.ts';
import { msgpackLibrary } from './msgpack-library.ts';
import { Random } from './random.ts';
import { stringLibrary } from './string-library.ts';
import { structLibrary } from './struct-library.ts';
import { Table } from './table.ts';
import { tableLibrary } from './table-library.ts';
import { ceilLog2 } from './table-places.ts';
import {
  Chunk,
  Closure,
  type LuaTable,
  type LuaValue,
  nullPointer,
  type Prototype,
  SharedCell,
} from './values.ts';

interface RunOptions {
  /** The contents of the globals KEYS and ARGV. If omitted, the global is undefined. */
  readonly keys?: readonly ByteString[];
  readonly args?: readonly ByteString[];
  /** The seed of `math.random`. */
  readonly seed: number;
  readonly limits?: ScriptLimits;
}

interface EngineOptions {
  /** See `CompilerHost.hasExactOperands`. */
  readonly hasExactOperands?: boolean;
  /** See `Interpreter.isExact`. */
  readonly isExact?: boolean;
  /** Whether to leave out all standard globals. Strings keep their methods. */
  readonly isBare?: boolean;
}

const msgpackNames = { _NAME: 'cmsgpack', _VERSION: 'lua-cmsgpack 0.4.0' };

/** What `cjson.new` charges for its functions, against a script's step limit and its memory limit. */
const newJsonSteps = 2000;
const newJsonBytes = 2048;

type Constants = Readonly<Record<string, LuaValue>>;

export class Engine {
  readonly interpreter: Interpreter;
  readonly check: ArgumentReader;
  readonly #globals: LuaTable;
  /** These mirror KEYS and ARGV in `#globals`, so that compiled code reads them without a lookup. */
  readonly #keys = new SharedCell(undefined);
  readonly #args = new SharedCell(undefined);
  readonly #host: CompilerHost;
  readonly #random = new Random();
  readonly #jsonOptions = { ...defaultJsonOptions };

  /** `extend` returns extra Lua libraries, such as `redis`, keyed by their global names. */
  constructor(
    extend: (engine: Engine) => Readonly<Record<string, LuaTable>> = () => ({}),
    { hasExactOperands = true, isExact = true, isBare = false }: EngineOptions = {},
  ) {
    const interpreter = new Interpreter(isExact);
    const check = new ArgumentReader(interpreter);
    this.interpreter = interpreter;
    this.check = check;
    interpreter.meter.begin(defaultLimits);
    const globals = this.library(isBare ? {} : baseLibrary(interpreter, check));
    this.#globals = globals;
    const changingGlobals = new Map([
      ['KEYS', this.#keys],
      ['ARGV', this.#args],
    ]);
    this.#host = { interpreter, globals, changingGlobals, hasExactOperands };
    if (!isBare) this.#define(globals, loadFunctions(this.#host, check));
    const string = this.library(stringLibrary(interpreter, check));
    const standard = isBare ? {} : { string, ...this.#otherLibraries() };
    const own = isBare ? {} : { _G: globals, _VERSION: 'Lua 5.1' };
    for (const [name, value] of Object.entries({ ...standard, ...extend(this), ...own }))
      globals.set(name, value);
    for (const name of changingGlobals.keys()) globals.set(name, interpreter.newTable());
    globals.metatable = this.strictMetatable();
    interpreter.stringMetatable = interpreter.newTable();
    interpreter.stringMetatable.set('__index', string);
    protect(interpreter.stringMetatable);
    protect(globals);
    interpreter.meter.fixIds();
  }

  #otherLibraries(): Readonly<Record<string, LuaTable>> {
    const { interpreter, check } = this;
    return {
      table: this.library(tableLibrary(interpreter, check)),
      math: this.library(mathLibrary(interpreter, check, this.#random), {
        pi: Math.PI,
        huge: Number.POSITIVE_INFINITY,
      }),
      coroutine: this.library(coroutineLibrary(interpreter, check)),
      bit: this.library(bitLibrary(check)),
      struct: this.library(structLibrary(interpreter, check)),
      cjson: this.#json(this.#jsonOptions),
      cmsgpack: this.library(
        msgpackLibrary(interpreter, check),
        interpreter.isExact ? msgpackNames : {},
      ),
    };
  }

  /** Returns a metatable that makes it an error to read a missing field, as for the globals. */
  strictMetatable(): LuaTable {
    return this.library({ __index: (args) => this.#failGlobal(args) });
  }

  library(functions: Library, constants: Constants = {}): LuaTable {
    const table = this.interpreter.newTable();
    this.#define(table, functions);
    for (const [name, value] of Object.entries(constants)) table.set(name, value);
    return table;
  }

  /**
   * Compiles Lua source. `source` is the chunk name, such as `@user_script`.
   * @throws {LuaError} on a syntax error
   * @throws {ScriptLimitError} when the text is too long
   */
  compile(text: ByteString, source: ByteString): Prototype {
    const { interpreter } = this;
    this.reset();
    if (interpreter.isExact && text.length > sourceBytesMax)
      throw new ScriptLimitError(`the Lua code is longer than ${sourceBytesMax} bytes`);
    interpreter.meter.spendSteps(text.length * compileStepsPerByte);
    interpreter.meter.spendBytes(text.length * compiledBytesPerByte);
    return compile({ ...this.#host, chunk: new Chunk(source) }, text);
  }

  /**
   * Runs a compiled program and returns its results.
   * @throws {LuaError} when the script raises an error
   * @throws {ScriptLimitError} when it exceeds a limit
   */
  run(program: Prototype, { keys, args, seed, limits }: RunOptions): LuaValue[] {
    const { interpreter } = this;
    this.reset(limits);
    this.#random.seed(seed);
    const lists = [keys && this.list(keys), args && this.list(args)] as const;
    this.#setArguments(lists[0], lists[1]);
    interpreter.roots = lists;
    return interpreter.call(new Closure(interpreter.meter.takeId(), program, []), []);
  }

  /** Discards the previous script's state and frees its memory. `compile` and `run` call this first. */
  reset(limits = defaultLimits): void {
    this.interpreter.reset(limits);
    Object.assign(this.#jsonOptions, defaultJsonOptions);
    this.#setArguments(undefined, undefined);
  }

  #setArguments(keys: LuaTable | undefined, args: LuaTable | undefined): void {
    this.#keys.value = keys;
    this.#args.value = args;
    this.#globals.set('KEYS', keys);
    this.#globals.set('ARGV', args);
  }

  /** Creates a Lua array with a power-of-2 capacity, as if the items had been appended one by one. */
  list(values: readonly LuaValue[]): LuaTable {
    const size = values.length === 0 ? 0 : 1 << ceilLog2(values.length);
    const table = this.interpreter.newTable(size);
    for (let at = 0; at < values.length; at += 1) table.set(at + 1, values[at]);
    return table;
  }

  #define(table: LuaTable, functions: Library): void {
    for (const [name, run] of Object.entries(functions)) {
      table.set(name, this.interpreter.newFunction(run));
    }
  }

  #json(options: JsonOptions): LuaTable {
    const { interpreter, check } = this;
    const single = (args: LuaValue[]) => {
      if (args.length !== 1) throw check.error(1, 'expected 1 argument');
    };
    const functions: Library = {
      ...jsonSettings(check, options),
      encode: (args) => {
        single(args);
        return [new JsonEncoder(interpreter, options).encode(args[0])];
      },
      decode: (args) => {
        single(args);
        const decoder = new JsonDecoder(interpreter, options, check.text(args, 1));
        return [interpreter.meter.keeping(() => decoder.decode())];
      },
      ...(interpreter.isExact && { new: () => [this.#newJson()] }),
    };
    return this.library(functions, { null: nullPointer, _NAME: 'cjson', _VERSION: '2.1.0' });
  }

  #newJson(): LuaTable {
    this.interpreter.meter.spendSteps(newJsonSteps);
    this.interpreter.meter.spendBytes(newJsonBytes);
    return this.#json({ ...defaultJsonOptions });
  }

  #failGlobal(args: LuaValue[]): never {
    if (this.interpreter.isExact && typeof args[1] !== 'string' && typeof args[1] !== 'number')
      throw this.interpreter.errorInCall(
        'Second argument to luaProtectedTableError must be a string or number',
      );
    const name = this.check.text(args, 2);
    const what = `Script attempted to access nonexistent global variable '${name}'`;
    throw this.interpreter.errorInCall(what);
  }
}

/** Recursively makes a table, its metatable and its nested tables read-only. */
function protect(table: LuaTable): void {
  if (table.isReadonly) return;
  table.isReadonly = true;
  if (table.metatable) protect(table.metatable);
  for (let found = table.next(undefined); found; found = table.next(found[0])) {
    if (found[1] instanceof Table) protect(found[1] as LuaTable);
  }
}
