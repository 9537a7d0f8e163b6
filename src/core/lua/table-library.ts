/** Lua's `table` library: `table.insert`, `table.concat`, `table.sort` and so on. */

import { type ByteString, valueBytesMax } from '../base/index.ts';
import type { ArgumentReader } from './arguments.ts';
import type { Library } from './base-library.ts';
import type { Interpreter } from './interpreter.ts';
import { rawSet, toText } from './operators.ts';
import { sort } from './sort.ts';
import { type LuaTable, type LuaValue, luaTypeOf } from './values.ts';

export function tableLibrary(interpreter: Interpreter, check: ArgumentReader): Library {
  return {
    concat: (args) => [concat(interpreter, check, args)],
    insert: (args) => insert(interpreter, check, args),
    remove: (args) => remove(interpreter, check, args),
    sort: (args) => {
      const table = check.table(args, 1);
      if (args[1] !== undefined) check.function(args, 2);
      sort(interpreter, table, args[1]);
      return [];
    },
    getn: (args) => [check.table(args, 1).length],
    maxn: (args) => {
      let max = 0;
      forEach(interpreter, check.table(args, 1), (key) => {
        if (typeof key === 'number' && key > max) max = key;
        return undefined;
      });
      return [max];
    },
    foreach: (args) => {
      const callee = check.function(args, 2);
      const table = check.table(args, 1);
      return [
        forEach(interpreter, table, (key, value) => interpreter.call(callee, [key, value])[0]),
      ];
    },
    foreachi: (args) => {
      const table = check.table(args, 1);
      const callee = check.function(args, 2);
      const { length } = table;
      for (let at = 1; at <= length; at += 1) {
        const [result] = interpreter.call(callee, [at, table.get(at)]);
        if (result !== undefined) return [result];
      }
      return [];
    },
    setn: () => {
      throw interpreter.errorInCall("'setn' is obsolete");
    },
  };
}

/** Calls `visit` for each entry, stopping at and returning its first non-nil result. */
function forEach(
  interpreter: Interpreter,
  table: LuaTable,
  visit: (key: LuaValue, value: LuaValue) => LuaValue,
): LuaValue {
  for (let found = table.next(undefined); found; found = table.next(found[0])) {
    interpreter.meter.spendSteps(1);
    const result = visit(...found);
    if (result !== undefined) return result;
  }
  return undefined;
}

function concat(interpreter: Interpreter, check: ArgumentReader, args: LuaValue[]): ByteString {
  const separator = check.optionalText(args, 2, '');
  const table = check.table(args, 1);
  const from = check.optionalInt(args, 3, 1);
  const to = args[3] === undefined ? table.length : check.int(args, 4);
  const texts: ByteString[] = [];
  let bytes = 0;
  for (let at = from; at <= to; at += 1) {
    const value = table.get(at);
    const text = toText(interpreter.meter, value);
    if (text === undefined) {
      const what = `invalid value (${luaTypeOf(value)}) at index ${at} in table for 'concat'`;
      throw interpreter.errorInCall(what);
    }
    interpreter.meter.spendSteps(2);
    interpreter.meter.spendBytes(text.length + separator.length + 8);
    bytes += text.length + separator.length;
    interpreter.meter.checkLength(bytes);
    if (bytes > valueBytesMax) throw interpreter.errorAt(null, 'string length overflow');
    texts.push(text);
  }
  return texts.join(separator);
}

function insert(interpreter: Interpreter, check: ArgumentReader, args: LuaValue[]): LuaValue[] {
  const table = check.table(args, 1);
  const end = table.length + 1;
  if (args.length !== 2 && args.length !== 3) {
    throw interpreter.errorInCall("wrong number of arguments to 'insert'");
  }
  const at = args.length === 2 ? end : check.int(args, 2);
  move(interpreter, table, Math.max(end, at), at, -1);
  rawSet(interpreter, table, at, args.at(-1), null);
  return [];
}

function remove(interpreter: Interpreter, check: ArgumentReader, args: LuaValue[]): LuaValue[] {
  const table = check.table(args, 1);
  const end = table.length;
  const at = check.optionalInt(args, 2, end);
  if (at < 1 || at > end) return [];
  const removed = table.get(at);
  move(interpreter, table, at, end, 1);
  rawSet(interpreter, table, end, undefined, null);
  return [removed];
}

/** Shifts items by one: sets t[i] = t[i + step] for each i from `from` to `to` (exclusive). */
function move(
  interpreter: Interpreter,
  table: LuaTable,
  from: number,
  to: number,
  step: 1 | -1,
): void {
  interpreter.meter.spendSteps(Math.abs(to - from));
  for (let at = from; at !== to; at += step) {
    rawSet(interpreter, table, at, table.get(at + step), null);
  }
}
