/** The values of a Lua program. Tables are in table.ts, and what operators do with values in operators.ts. */

import type { ByteString } from '../base/index.js';
import { Table } from './table.js';

/** `undefined` is nil. Strings are bytes, as everywhere, and all numbers are doubles, as in Lua 5.1. */
export type LuaValue =
  | undefined
  | boolean
  | number
  | ByteString
  | LuaTable
  | LuaFunction
  | Coroutine
  | Userdata;

export type LuaTable = Table<LuaValue>;

type LuaType =
  | 'nil'
  | 'boolean'
  | 'number'
  | 'string'
  | 'table'
  | 'function'
  | 'thread'
  | 'userdata';

/** What a function gets and returns: any number of values. */
export type Values = readonly LuaValue[];

/** The local variables and intermediate values of one call. compile-*.ts says what lies where. */
export type Registers = unknown[];

/** One step of a function. Returns the position of the next one, or a negative number to leave the frame. */
export type Instruction = (registers: Registers) => number;

/** A local variable that a closure shares with the function that declared it. */
export class SharedCell {
  constructor(public value: LuaValue) {}
}

/** The code of a function, of which each evaluation of `function ... end` makes a closure. */
export interface Prototype {
  readonly code: readonly Instruction[];
  /** Where each instruction comes from, and for a call the name of what it calls. */
  readonly sites: readonly Site[];
  readonly chunk: Chunk;
  readonly parameterCount: number;
  readonly isVararg: boolean;
  /** A copy of these is what a call begins with. */
  readonly registers: Registers;
}

/** The longest name of a text in a message. */
const chunkNameBytesMax = 60;

/** A source text that was compiled. */
export class Chunk {
  /** As messages name it, such as `user_script` or `[string "return x"]`. */
  readonly name: ByteString;

  /** `source` is `@` with the name of a file, `=` with any name, or the text itself. */
  constructor(readonly source: ByteString) {
    const isNamed = source.startsWith('@') || source.startsWith('=');
    this.name = isNamed ? source.slice(1, chunkNameBytesMax) : textName(source);
  }
}

function textName(source: ByteString): ByteString {
  const [firstLine = ''] = source.slice(0, chunkNameBytesMax).split(/[\n\r]/, 1);
  const start = firstLine.slice(0, chunkNameBytesMax - '[string "..."]'.length - 3);
  return `[string "${start}${start === source ? '' : '...'}"]`;
}

/** A line, counted from 1 on, and the names of the operands there, which messages show. */
export interface Site {
  readonly line: number;
  readonly names: readonly (OperandName | undefined)[];
}

export interface OperandName {
  readonly kind: 'local' | 'global' | 'field' | 'method' | 'upvalue';
  readonly name: ByteString;
}

export class Closure {
  constructor(
    readonly id: number,
    readonly prototype: Prototype,
    readonly cells: readonly SharedCell[],
  ) {}
}

/** A function of a library. */
export class NativeFunction {
  /** `kept` are the values that `run` keeps in memory. */
  constructor(
    readonly id: number,
    readonly run: (args: LuaValue[]) => LuaValue[],
    readonly kept: Values,
  ) {}
}

export type LuaFunction = Closure | NativeFunction;

/** One call that has not returned. */
export interface Frame {
  readonly prototype: Prototype;
  readonly registers: Registers;
  /** The position of the current instruction; -1 before the first. */
  at: number;
  /** `tail` when the caller has gone, because it returns what this call returns. */
  readonly caller: 'lua' | 'native' | 'tail';
}

/** A thread in Lua's words: calls that can stop in the middle and go on later. */
export class Coroutine {
  readonly frames: Frame[] = [];
  status: 'suspended' | 'running' | 'normal' | 'dead' = 'suspended';
  /** The depth of native calls in which it was resumed. It can yield only there. */
  nativeDepth = 0;
  /** The coroutine that resumed it last. */
  resumer: Coroutine | null = null;
  /** The most frames that it has had. */
  reachedDepth = 0;

  /** `body` is called by the first resume, and null for the main program. */
  constructor(
    readonly id: number,
    public body: Closure | null,
  ) {}
}

/** The only userdata is the null pointer, which stands for JSON's null. */
export class Userdata {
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
