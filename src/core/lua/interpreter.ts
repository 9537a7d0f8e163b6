/**
 * Runs the code that compiler.ts produces. Lua-to-Lua calls use an explicit frame stack, so the depth limit is
 * deterministic and a coroutine is just a suspended stack. Only native functions that call back into Lua recurse on the
 * JS stack, up to `nativeDepthMax` levels.
 */

import type { ByteString } from '../base/index.ts';
import { countLiveBytes } from './live-memory.ts';
import { LuaError, type SourcePlace } from './lua-error.ts';
import { Meter, nativeDepthMax, type ScriptLimits, unwindingSteps } from './meter.ts';
import { Table } from './table.ts';
import {
  Closure,
  Coroutine,
  type Frame,
  type Instruction,
  isFunction,
  type LuaFunction,
  type LuaTable,
  type LuaValue,
  luaTypeOf,
  NativeFunction,
  type OperandName,
  type Registers,
  type Site,
  type Values,
} from './values.ts';

/** The maximum depth of the Lua call stack, as in Lua 5.1. */
const callDepthMax = 16_384;

/**
 * Limits how many parenthesized Lua expressions are being evaluated at once, because each uses the JS stack. Only
 * nested metamethod calls can reach this limit.
 */
const parenthesesMax = nativeDepthMax;

/** An instruction returns the index of the next one to run, or this value if control passes to another call frame. */
export const otherFrame = -1;

/** The sentinel that `coroutine.yield` returns. Its real results arrive with the next resume. */
const yielded: LuaValue[] = [];

export class Interpreter {
  readonly meter = new Meter();
  /**
   * Whether the rare cases in which numbers are read or written are as in Redis 7.2, and the libraries have all its
   * members. Old logs replay without this.
   */
  readonly isExact: boolean;
  /** The return values of the most recent Lua function call. */
  results: LuaValue[] = [];
  /** Extra roots for memory accounting: values reachable other than through registers, such as KEYS and ARGV. */
  roots: readonly LuaValue[] = [];
  stringMetatable: LuaTable | null = null;
  /** Bytes buffered by native functions, such as `gsub`, while they call back into Lua. */
  heldBytes = 0;
  #thread = new Coroutine(0, null);
  #nativeDepth = 0;
  #parentheses = 0;
  /** How the running native function was invoked: by a call instruction, an operator or another native function. */
  #caller: 'call' | 'operator' | 'native' = 'call';

  constructor(isExact: boolean) {
    this.isExact = isExact;
    this.meter.countLiveBytes = () => this.heldBytes + countLiveBytes(this.meter, this.#roots);
  }

  get thread(): Coroutine {
    return this.#thread;
  }

  get nativeDepth(): number {
    return this.#nativeDepth;
  }

  newTable(arraySize = 0, nodeCount = 0): LuaTable {
    return new Table<LuaValue>(this.meter, arraySize, nodeCount);
  }

  newFunction(run: (args: LuaValue[]) => LuaValue[], kept: Values = []): NativeFunction {
    return new NativeFunction(this.meter.takeId(), run, kept);
  }

  /** Discards all state of the previous script, even a failed one. Must reset every field that a script changes. */
  reset(limits: ScriptLimits): void {
    this.meter.begin(limits);
    this.results = [];
    this.roots = [];
    this.heldBytes = 0;
    this.#thread = new Coroutine(0, null);
    this.#thread.status = 'running';
    this.#nativeDepth = 0;
    this.#parentheses = 0;
    this.#caller = 'call';
  }

  /** Evaluates a parenthesized expression. This recurses on the JS stack, so the depth is limited. */
  readEnclosed(read: (registers: Registers) => LuaValue, registers: Registers): LuaValue {
    this.meter.surcharge(1);
    this.#parentheses += 1;
    if (this.#parentheses > parenthesesMax) {
      this.meter.endIfStrict('too many nested parentheses');
      throw new LuaError(`${textOf(this.place)}C stack overflow`, this.place);
    }
    const value = read(registers);
    this.#parentheses -= 1;
    return value;
  }

  /** Calls a Lua value on behalf of a library function or an operator's metamethod, and returns its results. */
  call(callee: LuaValue, args: LuaValue[], caller: 'operator' | 'native' = 'native'): LuaValue[] {
    this.#nativeDepth += 1;
    this.meter.stepsLeft -= callBackSteps;
    this.meter.surcharge(args.length >> 2);
    if (this.#nativeDepth >= nativeDepthMax) {
      const where = caller === 'operator' ? textOf(this.place) : '';
      throw new LuaError(`${where}C stack overflow`, this.place);
    }
    const results = this.#callBack(this.#functionOf(callee, args, null), args, caller);
    this.#nativeDepth -= 1;
    this.meter.surcharge(results.length >> 2);
    return results;
  }

  /** Runs `attempt` and returns the LuaError it throws, or null. A ScriptLimitError is not caught. */
  protect(attempt: () => void): LuaError | null {
    const thread = this.#thread;
    const frameCount = thread.frames.length;
    const nativeDepth = this.#nativeDepth;
    const parentheses = this.#parentheses;
    const { heldBytes } = this;
    try {
      attempt();
      return null;
    } catch (error) {
      if (!(error instanceof LuaError)) throw error;
      const leftCount = this.#nativeDepth - nativeDepth + this.#parentheses - parentheses;
      this.meter.surcharge(Math.max(0, leftCount - 2) * unwindingSteps);
      this.#thread = thread;
      thread.frames.length = frameCount;
      this.#nativeDepth = nativeDepth;
      this.#parentheses = parentheses;
      this.heldBytes = heldBytes;
      this.#caller = 'call';
      this.meter.spendSteps(caughtErrorSteps);
      return error;
    }
  }

  /**
   * Calls a value from an instruction of the current frame. Returns the results of a native function, or null if a Lua
   * frame was pushed or the coroutine yielded.
   */
  enter(callee: LuaValue, args: LuaValue[], site: Site): LuaValue[] | null {
    this.meter.stepsLeft -= args.length >> 1;
    const called = callee instanceof NativeFunction ? callee : this.#functionOf(callee, args, site);
    if (called instanceof Closure) {
      this.#push(called, args, 'lua');
      return null;
    }
    this.meter.stepsLeft -= nativeCallSteps;
    const results = called.run(args);
    return results === yielded ? null : results;
  }

  /** Makes a tail call. Returns the results if the callee is native and does not yield, and otherwise null. */
  replace(callee: LuaValue, args: LuaValue[], site: Site): LuaValue[] | null {
    this.meter.surcharge(args.length >> 3);
    const called = this.#functionOf(callee, args, site);
    if (called instanceof Closure) {
      this.#thread.frames.pop();
      this.#push(called, args, 'tail');
      return null;
    }
    this.meter.stepsLeft -= nativeCallSteps;
    const results = called.run(args);
    return results === yielded ? null : results;
  }

  leave(results: LuaValue[]): number {
    this.results = results;
    this.meter.stepsLeft -= results.length >> 1;
    this.#thread.frames.pop();
    return otherFrame;
  }

  /** Runs a coroutine until it yields or ends. Returns the yielded or returned values, or its error. */
  resume(coroutine: Coroutine, args: LuaValue[]): LuaValue[] | LuaError {
    const resumer = this.#thread;
    let results: LuaValue[] = [];
    const error = this.protect(() => {
      this.#nativeDepth += 1;
      if (this.#nativeDepth >= nativeDepthMax) throw this.errorAt(null, 'C stack overflow');
      resumer.status = 'normal';
      coroutine.status = 'running';
      coroutine.nativeDepth = this.#nativeDepth;
      coroutine.resumer = resumer;
      this.#thread = coroutine;
      this.results = args;
      if (coroutine.body) this.#push(coroutine.body, args, 'native');
      coroutine.body = null;
      this.#loop(coroutine, 0);
      results = this.results;
      this.#thread = resumer;
      this.#nativeDepth -= 1;
    });
    if (error !== null || coroutine.status === 'running') coroutine.status = 'dead';
    resumer.status = 'running';
    return error ?? results;
  }

  /** Suspends the current coroutine and passes `values` to its resumer. */
  yield(values: LuaValue[]): LuaValue[] {
    if (this.#thread.nativeDepth !== this.#nativeDepth) {
      throw this.errorAt(null, 'attempt to yield across metamethod/C-call boundary');
    }
    this.#thread.status = 'suspended';
    this.results = values;
    return yielded;
  }

  /** The source position being executed, or null if no Lua code is running. */
  get place(): SourcePlace | null {
    return placeOf(this.#thread.frames.at(-1));
  }

  /** The name that the script used to call the running native function, if any. Used in error messages. */
  get ownName(): OperandName | undefined {
    const frame = this.#thread.frames.at(-1);
    return this.#caller === 'call' ? frame?.prototype.sites[frame.at]?.names[0] : undefined;
  }

  /** Returns the `source:line: ` error prefix for a stack level. Level 1 is the running native function's caller. */
  where(level: number): ByteString {
    const levels: (Frame | null)[] = this.#caller === 'native' ? [null] : [];
    const { frames } = this.#thread;
    for (let at = frames.length - 1; at >= 0 && levels.length < level; at -= 1) {
      const frame = frames[at] as Frame;
      levels.push(frame);
      if (frame.caller !== 'lua') levels.push(null);
    }
    this.meter.surcharge(levels.length >> 1);
    return textOf(placeOf(levels[level - 1] ?? undefined));
  }

  /** Creates a runtime error prefixed with its source position. Native code passes a null `site` for no prefix. */
  errorAt(site: Site | null, message: ByteString): LuaError {
    this.meter.spendBytes(message.length);
    const { place } = this;
    if (site === null || place === null) return new LuaError(message, place);
    const exact = { chunk: place.chunk, line: site.line };
    return new LuaError(textOf(exact) + message, exact);
  }

  /** Creates an error for a library function, prefixed with its caller's source position. */
  errorInCall(message: ByteString): LuaError {
    this.meter.spendBytes(message.length);
    return new LuaError(this.where(1) + message, this.place);
  }

  /** Creates the error for an operand of the wrong type, such as "attempt to call a nil value". */
  typeError(operation: string, value: LuaValue, site: Site | null, operand = 0): LuaError {
    const name = site?.names[operand];
    const shown = name
      ? `${name.kind} '${name.name}' (a ${luaTypeOf(value)} value)`
      : `a ${luaTypeOf(value)} value`;
    return this.errorAt(site, `attempt to ${operation} ${shown}`);
  }

  metamethod(value: LuaValue, event: ByteString): LuaValue {
    if (value instanceof Table) return value.metatable?.get(event);
    return typeof value === 'string' ? this.stringMetatable?.get(event) : undefined;
  }

  get #roots(): LuaValue[] {
    return [this.#thread, ...this.results, ...this.roots];
  }

  #callBack(called: LuaFunction, args: LuaValue[], caller: 'operator' | 'native'): LuaValue[] {
    if (called instanceof NativeFunction) {
      this.#caller = caller;
      const results = called.run(args);
      this.#caller = 'call';
      return results;
    }
    this.#caller = 'call';
    const thread = this.#thread;
    const floor = thread.frames.length;
    this.#push(called, args, 'native');
    this.#loop(thread, floor);
    return this.results;
  }

  /** Resolves `callee` to a function. If its `__call` metamethod is used, `callee` is prepended to `args`. */
  #functionOf(callee: LuaValue, args: LuaValue[], site: Site | null): LuaFunction {
    if (isFunction(callee)) return callee;
    const handler = this.metamethod(callee, '__call');
    if (!isFunction(handler)) throw this.typeError('call', callee, site);
    args.unshift(callee);
    return handler;
  }

  #push({ prototype, cells }: Closure, args: LuaValue[], caller: Frame['caller']): void {
    const { frames } = this.#thread;
    if (frames.length >= callDepthMax) {
      const top = frames.at(-1);
      throw this.errorAt(top?.prototype.sites[top.at] ?? null, 'stack overflow');
    }
    const registers = prototype.registers.slice();
    const { parameterCount, isVararg, chargedRegisterCount } = prototype;
    registers[cellsRegister] = cells;
    if (isVararg) registers[varargRegister] = args.slice(parameterCount);
    const passedCount = Math.min(args.length, parameterCount);
    for (let at = 0; at < passedCount; at += 1) registers[firstLocalRegister + at] = args[at];
    this.meter.stepsLeft -= frameSteps + ((chargedRegisterCount + args.length) >> 2);
    frames.push({ prototype, registers, at: -1, caller });
    if (this.meter.isStrict) this.#countFrame(chargedRegisterCount + (isVararg ? args.length : 0));
  }

  /**
   * Counts a new call frame against the script's memory limit. The fixed overhead is charged only when the stack grows
   * deeper than ever before. A large frame is also charged for its slots on every call.
   */
  #countFrame(slotCount: number): void {
    const thread = this.#thread;
    if (thread.frames.length > thread.reachedDepth) {
      thread.reachedDepth = thread.frames.length;
      this.meter.spendBytes(frameBytes);
    }
    if (slotCount > smallFrameSlotsMax) this.meter.spendBytes(slotCount * slotBytes);
  }

  /** Runs instructions until the stack has shrunk to `floor` frames, or the coroutine yields. */
  #loop(thread: Coroutine, floor: number): void {
    const { meter } = this;
    const { frames } = thread;
    while (frames.length > floor) {
      const frame = frames[frames.length - 1] as Frame;
      const { registers } = frame;
      const { code } = frame.prototype;
      let at = frame.at + 1;
      while (at >= 0) {
        meter.stepsLeft -= 1;
        if (meter.stepsLeft < 0) meter.failSteps();
        frame.at = at;
        at = (code[at] as Instruction)(registers);
      }
      if (thread.status === 'suspended') return;
    }
  }
}

/** What each kind of function call takes from a script's CPU budget. */
const nativeCallSteps = 4;
const callBackSteps = 6;
const frameSteps = 4;

/** The estimated memory of a Lua call frame. A large frame adds `slotBytes` per register. */
const frameBytes = 384;
const smallFrameSlotsMax = 128;
const slotBytes = 8;

/** What catching an error takes from a script's CPU budget. */
const caughtErrorSteps = 100;

/** Register layout of a frame: the upvalue cells, the varargs, then the local variables. */
export const cellsRegister = 0;
export const varargRegister = 1;
export const firstLocalRegister = 2;

function placeOf(frame: Frame | undefined): SourcePlace | null {
  const site = frame?.prototype.sites[frame.at];
  return frame && site ? { chunk: frame.prototype.chunk, line: site.line } : null;
}

function textOf(place: SourcePlace | null): ByteString {
  return place === null ? '' : `${place.chunk.name}:${place.line}: `;
}
