/** The values of a Lua program. Tables are in table.ts, and what operators do with values in operators.ts. */

import type { ByteString } from '../base/index.ts';
import { Table } from './table.ts';

/** A Lua value. `undefined` is nil, strings hold one byte per character, and numbers are doubles as in Lua 5.1. */
export type LuaValue =
  undefined | boolean | number | ByteString | LuaTable | LuaFunction | Coroutine | Userdata;

export type LuaTable = Table<LuaValue>;

type LuaType =
  'nil' | 'boolean' | 'number' | 'string' | 'table' | 'function' | 'thread' | 'userdata';

/** The arguments or results of a function call. */
export type Values = readonly LuaValue[];

/** The locals and temporaries of one call. For the layout, see `firstLocalRegister` in interpreter.ts. */
export type Registers = unknown[];

/** A compiled Lua instruction. Returns the position of the next one, or a negative number to leave the frame. */
export type Instruction = (registers: Registers) => number;

/** A local variable that a closure shares with the function that declared it. */
export class SharedCell {
  declare value: LuaValue;

  constructor(value: LuaValue) {
    this.value = value;
  }
}

/** A compiled function. Each evaluation of `function ... end` creates a closure from it. */
export interface Prototype {
  readonly code: readonly Instruction[];
  /** The source line of each instruction and, for a call, the callee's name. */
  readonly sites: readonly Site[];
  readonly chunk: Chunk;
  readonly parameterCount: number;
  readonly isVararg: boolean;
  /** The initial registers, copied for each call. */
  readonly registers: Registers;
  /** How many of them count towards a script's limits at each call. */
  readonly chargedRegisterCount: number;
}

/** The maximum length of a chunk name in error messages. */
const chunkNameBytesMax = 60;

/** Identifies a unit of compiled Lua source, such as a script or a string passed to `loadstring`. */
export class Chunk {
  readonly source: ByteString;
  /** The name shown in error messages, such as `user_script` or `[string "return x"]`. */
  readonly name: ByteString;

  /** `source` follows Lua's convention for chunk names: `@filename`, `=name`, or else the source code itself. */
  constructor(source: ByteString) {
    this.source = source;
    const isNamed = source.startsWith('@') || source.startsWith('=');
    this.name = isNamed ? source.slice(1, chunkNameBytesMax) : textName(source);
  }
}

function textName(source: ByteString): ByteString {
  const [firstLine = ''] = source.slice(0, chunkNameBytesMax).split(/[\n\r]/, 1);
  const start = firstLine.slice(0, chunkNameBytesMax - '[string "..."]'.length - 3);
  return `[string "${start}${start === source ? '' : '...'}"]`;
}

/** Debug information for error messages: a 1-based source line and the names of the operands. */
export interface Site {
  readonly line: number;
  readonly names: readonly (OperandName | undefined)[];
}

export interface OperandName {
  readonly kind: 'local' | 'global' | 'field' | 'method' | 'upvalue';
  readonly name: ByteString;
}

/** Its fields, like that of SharedCell, are only declared, which spares V8 a call to initialize them. */
export class Closure {
  declare readonly id: number;
  declare readonly prototype: Prototype;
  declare readonly cells: readonly SharedCell[];

  constructor(id: number, prototype: Prototype, cells: readonly SharedCell[]) {
    this.id = id;
    this.prototype = prototype;
    this.cells = cells;
  }
}

/** A library function implemented in JavaScript. */
export class NativeFunction {
  readonly id: number;
  readonly run: (args: LuaValue[]) => LuaValue[];
  readonly kept: Values;

  /** `kept` lists the values that `run` captures, so that they count as live memory. */
  constructor(id: number, run: (args: LuaValue[]) => LuaValue[], kept: Values) {
    this.id = id;
    this.run = run;
    this.kept = kept;
  }
}

export type LuaFunction = Closure | NativeFunction;

/** A frame of the Lua call stack. */
export interface Frame {
  readonly prototype: Prototype;
  readonly registers: Registers;
  /** The index in `prototype.code` of the instruction being executed; -1 before the first. */
  at: number;
  /** How the function was called. `tail` means that a tail call replaced the caller's frame. */
  readonly caller: 'lua' | 'native' | 'tail';
}

/** A Lua coroutine (type `thread`): a call stack that can be suspended and resumed. */
export class Coroutine {
  readonly id: number;
  public body: Closure | null;
  readonly frames: Frame[] = [];
  status: 'suspended' | 'running' | 'normal' | 'dead' = 'suspended';
  /**
   * The nesting depth of calls to JS library functions when this coroutine was last resumed. It cannot yield at a
   * greater depth, because a JS call cannot be suspended.
   */
  nativeDepth = 0;
  /** The coroutine that most recently resumed this one. */
  resumer: Coroutine | null = null;
  /** The maximum stack depth so far. */
  reachedDepth = 0;

  /** `body` is the function that the coroutine runs when first resumed. It is null for the script's main thread. */
  constructor(id: number, body: Closure | null) {
    this.id = id;
    this.body = body;
  }
}

/** The only userdata is the null pointer, which stands for JSON's null. */
class Userdata {
  readonly id = 0;
}

export const nullPointer = new Userdata();

export function isFunction(value: unknown): value is LuaFunction {
  return value instanceof NativeFunction || value instanceof Closure;
}

export function luaTypeOf(value: LuaValue): LuaType {
  if (value === undefined) return 'nil';
  if (typeof value !== 'object') return typeof value as 'boolean' | 'number' | 'string';
  if (value instanceof Table) return 'table';
  if (value instanceof Coroutine) return 'thread';
  return value instanceof Userdata ? 'userdata' : 'function';
}

export function isTrue(value: LuaValue): boolean {
  return value !== undefined && value !== false;
}
