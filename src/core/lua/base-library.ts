/** The global functions of Lua that Redis offers. Those that load code are in load-library.ts. */

import type { ByteString } from '../base/index.ts';
import type { ArgumentReader } from './arguments.ts';
import { beforeNul } from './c-text.ts';
import type { Interpreter } from './interpreter.ts';
import { LuaError } from './lua-error.ts';
import type { Meter } from './meter.ts';
import { showNumber, trimSpaces } from './numbers.ts';
import { isSame, rawSet, toNumber, toText } from './operators.ts';
import { Table } from './table.ts';
import { isTrue, type LuaTable, type LuaValue, luaTypeOf } from './values.ts';

/** The functions of a library by name. */
export type Library = Readonly<Record<string, (args: LuaValue[]) => LuaValue[]>>;

/** The maximum number of values that `unpack` may return. */
const resultsMax = 8000;

/** What `tonumber` charges against the script's step limit per digit, in a base other than 10. */
const digitSteps = 10;

export function baseLibrary(interpreter: Interpreter, check: ArgumentReader): Library {
  return {
    ...tableFunctions(interpreter, check),
    ...errorFunctions(interpreter, check),
    type: (args) => [luaTypeOf(check.any(args, 1))],
    tostring: (args) => [show(interpreter, check.any(args, 1))],
    tonumber: (args) => [convert(interpreter, check, args)],
    select: (args) => select(check, args),
    unpack: (args) => unpack(interpreter, check, args),
    rawequal: (args) => [isSame(interpreter, check.any(args, 1), check.any(args, 2))],
    // Always report 0: real memory usage would differ between nodes and make scripts non-deterministic.
    collectgarbage: () => [0],
    gcinfo: () => [0],
  };
}

function tableFunctions(interpreter: Interpreter, check: ArgumentReader): Library {
  const next = interpreter.newFunction((args) => {
    const found = check.table(args, 1).next(args[1]);
    if (found === undefined) throw interpreter.errorAt(null, "invalid key to 'next'");
    return found ?? [undefined];
  });
  const nextItem = interpreter.newFunction((args) => {
    const at = check.int(args, 2) + 1;
    const value = check.table(args, 1).get(at);
    return value === undefined ? [] : [at, value];
  });
  return {
    next: next.run,
    pairs: (args) => [next, check.table(args, 1), undefined],
    ipairs: (args) => [nextItem, check.table(args, 1), 0],
    rawget: (args) => [check.table(args, 1).get(check.any(args, 2))],
    rawset: (args) => {
      const table = check.table(args, 1);
      rawSet(interpreter, table, check.any(args, 2), check.any(args, 3), null);
      return [table];
    },
    getmetatable: (args) => {
      const value = check.any(args, 1);
      const metatable =
        value instanceof Table
          ? (value as LuaTable).metatable
          : typeof value === 'string' && interpreter.stringMetatable;
      return [metatable ? (metatable.get('__metatable') ?? metatable) : undefined];
    },
    setmetatable: (args) => setMetatable(interpreter, check, args),
  };
}

function setMetatable(
  interpreter: Interpreter,
  check: ArgumentReader,
  args: LuaValue[],
): LuaValue[] {
  const table = check.table(args, 1);
  const metatable = args[1];
  const isTable = metatable instanceof Table;
  if (args.length < 2 || !(isTable || metatable === undefined)) {
    throw check.error(2, 'nil or table expected');
  }
  if (table.metatable?.get('__metatable') !== undefined) {
    throw interpreter.errorInCall('cannot change a protected metatable');
  }
  if (table.isReadonly) {
    throw interpreter.errorAt(null, 'Attempt to modify a readonly table');
  }
  table.metatable = isTable ? (metatable as LuaTable) : null;
  return [table];
}

function errorFunctions(interpreter: Interpreter, check: ArgumentReader): Library {
  return {
    error: (args) => {
      const level = check.optionalInt(args, 2, 1);
      const text = toText(interpreter.meter, args[0]);
      if (text === undefined || level <= 0) throw new LuaError(args[0], interpreter.place);
      interpreter.meter.spendBytes(text.length);
      throw new LuaError(interpreter.where(level) + text, interpreter.place);
    },
    assert: (args) => {
      if (isTrue(check.any(args, 1))) return args;
      throw interpreter.errorInCall(check.optionalText(args, 2, 'assertion failed!'));
    },
    pcall: (args) => {
      // Match Redis: with no arguments, its `pcall` tries to call the value `true`.
      const callee = args.length === 0 ? true : args[0];
      let results: LuaValue[] = [];
      const error = interpreter.protect(() => {
        results = interpreter.call(callee, args.slice(1));
      });
      return error === null
        ? [true, ...results]
        : [false, messageOf(interpreter.meter, error.value)];
    },
    xpcall: (args) => {
      check.any(args, 2);
      let results: LuaValue[] = [];
      const error = interpreter.protect(() => {
        results = interpreter.call(args[0], []);
      });
      return error === null
        ? [true, ...results]
        : [false, interpreter.call(args[1], [error.value])[0]];
    },
  };
}

/** Unwraps the `err` field of an error table, such as a failed command's, as Redis's `pcall` does. */
function messageOf(meter: Meter, error: LuaValue): LuaValue {
  const text = error instanceof Table ? (error as LuaTable).get('err') : undefined;
  return toText(meter, text) ?? error;
}

/** Implements `tostring`. Objects are shown with a deterministic id instead of a real address. */
function show(interpreter: Interpreter, value: LuaValue): LuaValue {
  const handler = interpreter.metamethod(value, '__tostring');
  if (handler !== undefined) return interpreter.call(handler, [value])[0];
  if (typeof value !== 'object') return toText(interpreter.meter, value) ?? showValue(value);
  interpreter.meter.surcharge(addressSteps);
  return showValue(value);
}

/** Returns what `tostring` does for a value without a metatable, and charges nothing. */
export function showValue(value: LuaValue): ByteString {
  if (value === undefined) return 'nil';
  if (typeof value === 'object') return `${luaTypeOf(value)}: ${addressOf(value.id)}`;
  return typeof value === 'number' ? showNumber(value) : String(value);
}

const addressSteps = 16;

/** Formats an object id as a fake memory address, because scripts may parse the output of `tostring`. */
function addressOf(id: number): ByteString {
  return id === 0 ? '(nil)' : `0x${(2 ** 46 + id * 32).toString(16)}`;
}

function convert(interpreter: Interpreter, check: ArgumentReader, args: LuaValue[]): LuaValue {
  const base = check.optionalInt(args, 2, 10);
  if (base === 10) {
    return toNumber(interpreter, check.any(args, 1));
  }
  const text = check.text(args, 1);
  if (base < 2 || base > 36) throw check.error(2, 'base out of range');
  interpreter.meter.spendSteps(text.length * digitSteps);
  return parseDigits(interpreter.isExact ? beforeNul(text) : text, base);
}

/** Parses as C's strtoul does: a sign, a prefix 0x for base 16, digits, and then nothing but spaces. */
function parseDigits(text: ByteString, base: number): number | undefined {
  const trimmed = trimSpaces(text).toLowerCase();
  const [, sign = '', all = ''] = /^([-+]?)(.*)$/s.exec(trimmed) ?? [];
  const digits = base === 16 && /^0x[0-9a-f]/.test(all) ? all.slice(2) : all;
  if (!/^[0-9a-z]+$/.test(digits)) return undefined;
  let value = 0n;
  for (const digit of digits) {
    const worth = Number.parseInt(digit, 36);
    if (worth >= base) return undefined;
    if (value < 2n ** 64n) value = value * BigInt(base) + BigInt(worth);
  }
  if (value >= 2n ** 64n) return Number(2n ** 64n - 1n);
  return Number(sign === '-' ? BigInt.asUintN(64, -value) : value);
}

function select(check: ArgumentReader, args: LuaValue[]): LuaValue[] {
  const [first] = args;
  if (typeof first === 'string' && first.startsWith('#')) return [args.length - 1];
  const at = check.int(args, 1);
  const start = at < 0 ? args.length + at : Math.min(at, args.length);
  if (start < 1) throw check.error(1, 'index out of range');
  return args.slice(start);
}

function unpack(interpreter: Interpreter, check: ArgumentReader, args: LuaValue[]): LuaValue[] {
  const table = check.table(args, 1);
  const from = check.optionalInt(args, 2, 1);
  const to = args[2] === undefined ? table.length : check.int(args, 3);
  if (from > to) return [];
  if (to - from >= resultsMax) throw interpreter.errorInCall('too many results to unpack');
  const values: LuaValue[] = [];
  for (let at = from; at <= to; at += 1) values.push(table.get(at));
  interpreter.meter.spendSteps(values.length);
  return values;
}
