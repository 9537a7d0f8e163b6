/**
 * Runs the code that compile-*.ts makes. Calls from Lua to Lua are frames on a stack of its own, so that the
 * depth of a program is a matter of counting, and a coroutine is a stack that waits. Only native functions
 * that call back take the host's stack; `nativeDepthMax` bounds them.
 */

import type { ByteString } from '../base/index.js';
import { countLiveBytes } from './live-memory.js';
import { LuaError, type SourcePlace } from './lua-error.js';
import { Meter, nativeDepthMax, type ScriptLimits, unwindingSteps } from './meter.js';
import { Table } from './table.js';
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
} from './values.js';

/** How many calls may wait for one another, as in Lua 5.1. */
const callDepthMax = 16_384;

/** How many parentheses may be open in all instructions that wait for a metamethod. One alone has fewer. */
const parenthesesMax = nativeDepthMax;

/** What an instruction returns instead of a position, when another frame goes on. */
export const otherFrame = -1;

/** What `coroutine.yield` returns instead of results, which come with the next resume. */
const yielded: LuaValue[] = [];

export class Interpreter {
  readonly meter = new Meter();
  /** What the latest call returned. */
  results: LuaValue[] = [];
  /** Values that a run can reach by other ways than its registers. */
  roots: readonly LuaValue[] = [];
  /** The metatable of all strings. */
  stringMetatable: LuaTable | null = null;
  /** What native functions gather while they call back, in bytes. */
  heldBytes = 0;
  #thread = new Coroutine(0, null);
  #nativeDepth = 0;
  #parentheses = 0;
  /** What called the native function that runs now: an instruction, an operator, or another one. */
  #caller: 'call' | 'operator' | 'native' = 'call';

  constructor() {
    this.meter.countLiveBytes = () => this.heldBytes + countLiveBytes(this.meter, this.#roots);
  }

  get thread(): Coroutine {
    return this.#thread;
  }

  /** How many native calls wait for one another. */
  get nativeDepth(): number {
    return this.#nativeDepth;
  }

  newTable(arraySize = 0, nodeCount = 0): LuaTable {
    return new Table<LuaValue>(this.meter, arraySize, nodeCount);
  }

  newFunction(run: (args: LuaValue[]) => LuaValue[], kept: Values = []): NativeFunction {
    return new NativeFunction(this.meter.takeId(), run, kept);
  }

  /** Forgets all of the latest run, however it has ended. Every field that a run changes is set here. */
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

  /** Computes what stands in parentheses within one instruction, which takes the host's stack. */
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

  /** Calls a value from a native function, or from an operator of the script, and returns its results. */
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

  /** Calls `attempt`, and returns the error that it threw, or null. Errors of limits pass through. */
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
   * Calls a value from an instruction of the current frame. Returns the results of a native function, or null
   * when a new frame was begun or the coroutine waits.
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

  /** As `enter`, for a call whose results the current frame would only return. */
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

  /** Ends the current frame. */
  leave(results: LuaValue[]): number {
    this.results = results;
    this.meter.stepsLeft -= results.length >> 1;
    this.#thread.frames.pop();
    return otherFrame;
  }

  /** Starts or continues a coroutine until it yields or ends, and returns what it gave, or an error. */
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

  /** Lets the current coroutine wait; `values` are what its resumer gets. */
  yield(values: LuaValue[]): LuaValue[] {
    if (this.#thread.nativeDepth !== this.#nativeDepth) {
      throw this.errorAt(null, 'attempt to yield across metamethod/C-call boundary');
    }
    this.#thread.status = 'suspended';
    this.results = values;
    return yielded;
  }

  /** Returns the line that runs now. Null while no Lua code does. */
  get place(): SourcePlace | null {
    return placeOf(this.#thread.frames.at(-1));
  }

  /** Returns the name by which the running native function was called, if it was called by one. */
  get ownName(): OperandName | undefined {
    const frame = this.#thread.frames.at(-1);
    return this.#caller === 'call' ? frame?.prototype.sites[frame.at]?.names[0] : undefined;
  }

  /** Returns the place of a caller as `error` writes it; level 1 called the running native function. */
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

  /** Returns an error of the language, which begins with its place; `site` is null in native code. */
  errorAt(site: Site | null, message: ByteString): LuaError {
    this.meter.spendBytes(message.length);
    const { place } = this;
    if (site === null || place === null) return new LuaError(message, place);
    const exact = { chunk: place.chunk, line: site.line };
    return new LuaError(textOf(exact) + message, exact);
  }

  /** Returns an error of a library function, which begins with the place of its caller. */
  errorInCall(message: ByteString): LuaError {
    this.meter.spendBytes(message.length);
    return new LuaError(this.where(1) + message, this.place);
  }

  /** Returns the error of an operation that the type of its operand does not have. */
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

  /** Returns the function to call. For a value with `__call` it is that, and gets the value as well. */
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
    const { parameterCount, isVararg } = prototype;
    registers[cellsRegister] = cells;
    if (isVararg) registers[varargRegister] = args.slice(parameterCount);
    const passedCount = Math.min(args.length, parameterCount);
    for (let at = 0; at < passedCount; at += 1) registers[firstLocalRegister + at] = args[at];
    this.meter.stepsLeft -= frameSteps + ((registers.length + args.length) >> 2);
    frames.push({ prototype, registers, at: -1, caller });
    if (this.meter.isStrict) this.#countFrame(registers.length + (isVararg ? args.length : 0));
  }

  /** Counts the memory of the latest frame. A small one takes the place of earlier ones at its depth. */
  #countFrame(slotCount: number): void {
    const thread = this.#thread;
    if (thread.frames.length > thread.reachedDepth) {
      thread.reachedDepth = thread.frames.length;
      this.meter.spendBytes(frameBytes);
    }
    if (slotCount > smallFrameSlotsMax) this.meter.spendBytes(slotCount * slotBytes);
  }

  /** Runs frames until only `floor` of them are left, or until the coroutine waits. */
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

/** What calls take in addition to their instructions, in steps. */
const nativeCallSteps = 4;
const callBackSteps = 6;
const frameSteps = 4;

/** Estimates of the memory of a frame with few registers, and of each register of a larger one. */
const frameBytes = 384;
const smallFrameSlotsMax = 128;
const slotBytes = 8;

/** Catching an error takes the host about so many times as long as an instruction. */
const caughtErrorSteps = 100;

/** The registers of a frame before those of its local variables. */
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
