/** Checks the arguments of library functions, with the messages of Lua 5.1. Positions count from 1. */

import type { ByteString } from '../base/index.ts';
import type { Interpreter } from './interpreter.ts';
import type { LuaError } from './lua-error.ts';
import { toNumber, toText } from './operators.ts';
import { Table } from './table.ts';
import {
  isFunction,
  type LuaFunction,
  type LuaTable,
  type LuaValue,
  luaTypeOf,
  type Values,
} from './values.ts';

/** The result of casting an out-of-range double to a 64-bit C integer. */
const integerMin = -(2 ** 63);

export class ArgumentReader {
  readonly interpreter: Interpreter;

  constructor(interpreter: Interpreter) {
    this.interpreter = interpreter;
  }

  text(args: Values, at: number): ByteString {
    const value = args[at - 1];
    if (typeof value === 'string') return value;
    return toText(this.interpreter.meter, value) ?? this.#failType(args, at, 'string');
  }

  optionalText(args: Values, at: number, otherwise: ByteString): ByteString {
    return args[at - 1] === undefined ? otherwise : this.text(args, at);
  }

  number(args: Values, at: number): number {
    const value = args[at - 1];
    if (typeof value === 'number') return value;
    return toNumber(this.interpreter, value) ?? this.#failType(args, at, 'number');
  }

  /** Returns the argument truncated to a 64-bit integer. */
  integer(args: Values, at: number): number {
    return toInteger(this.number(args, at));
  }

  optionalInteger(args: Values, at: number, otherwise: number): number {
    return args[at - 1] === undefined ? otherwise : this.integer(args, at);
  }

  /** Returns the Lua argument at position `at`, cut to its lower 32 bits like a C int. */
  int(args: Values, at: number): number {
    return toInt(this.number(args, at));
  }

  optionalInt(args: Values, at: number, otherwise: number): number {
    return args[at - 1] === undefined ? otherwise : this.int(args, at);
  }

  table(args: Values, at: number): LuaTable {
    const value = args[at - 1];
    return value instanceof Table ? (value as LuaTable) : this.#failType(args, at, 'table');
  }

  function(args: Values, at: number): LuaFunction {
    const value = args[at - 1];
    return isFunction(value) ? value : this.#failType(args, at, 'function');
  }

  /** Returns the Lua argument at position `at`, of any type. An explicit nil is accepted, but omitting it throws. */
  any(args: Values, at: number): LuaValue {
    if (args.length < at) throw this.error(at, 'value expected');
    return args[at - 1];
  }

  error(at: number, problem: ByteString): LuaError {
    const { ownName } = this.interpreter;
    const isMethod = ownName?.kind === 'method';
    const name = ownName?.name ?? '?';
    if (isMethod && at === 1) {
      return this.interpreter.errorInCall(`calling '${name}' on bad self (${problem})`);
    }
    const position = isMethod ? at - 1 : at;
    return this.interpreter.errorInCall(`bad argument #${position} to '${name}' (${problem})`);
  }

  #failType(args: Values, at: number, expected: ByteString): never {
    const found = args.length < at ? 'no value' : luaTypeOf(args[at - 1]);
    throw this.error(at, `${expected} expected, got ${found}`);
  }
}

/** Truncates to a 64-bit integer like a C cast on x86-64: NaN and out-of-range values become -2^63. */
export function toInteger(value: number): number {
  const integer = Math.trunc(value);
  return Math.abs(integer) < 2 ** 63 ? integer + 0 : integerMin;
}

function toInt(value: number): number {
  return (value | 0) === value ? value : toInteger(value) | 0;
}
