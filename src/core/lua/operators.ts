/**
 * The slow paths of Lua's operators: string coercion, metamethods and type errors. The fast paths are in reads.ts.
 * `site` is the source position, or null when a native function applies the operator.
 */

import { type ByteString, unreachable, valueBytesMax } from '../base/index.ts';
import { pow } from './exact-math.ts';
import type { Interpreter } from './interpreter.ts';
import type { Meter } from './meter.ts';
import { parseNumber, plainIntegerMax, showNumber } from './numbers.ts';
import { Table } from './table.ts';
import {
  isFunction,
  isTrue,
  type LuaTable,
  type LuaValue,
  luaTypeOf,
  type Site,
} from './values.ts';

/** The maximum length of an `__index` or `__newindex` chain. */
const handlersMax = 100;

/** The CPU budget that a script pays per lookup in an `__index` or `__newindex` chain. The first lookup is free. */
const handlerSteps = 2;

/** Comparing strings longer than this is charged to the script's CPU budget, in proportion to their length. */
const freelyComparedBytes = 256;

type ArithmeticOperator = '+' | '-' | '*' | '/' | '%' | '^' | 'negate';

const arithmeticEvents = {
  '+': '__add',
  '-': '__sub',
  '*': '__mul',
  '/': '__div',
  '%': '__mod',
  '^': '__pow',
  negate: '__unm',
} as const;

/** What conversions between numbers and strings take from a script's CPU budget. */
const parsingSteps = 16;
const showingSteps = 6;
const showingFractionSteps = 60;

/** Coerces a value to a number, or returns undefined. */
export function toNumber({ meter, isExact }: Interpreter, value: LuaValue): number | undefined {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string') return undefined;
  meter.spendSteps(parsingSteps + (value.length >> 2));
  return parseNumber(value, isExact);
}

/** Coerces a string or number to a string. Returns undefined for other types. */
export function toText(meter: Meter, value: LuaValue): ByteString | undefined {
  if (typeof value === 'string') return value;
  if (typeof value !== 'number') return undefined;
  const isPlain = Number.isInteger(value) && Math.abs(value) < plainIntegerMax;
  meter.spendSteps(isPlain ? showingSteps : showingFractionSteps);
  return showNumber(value);
}

export function arithmetic(
  interpreter: Interpreter,
  operator: ArithmeticOperator,
  left: LuaValue,
  right: LuaValue,
  site: Site | null,
): LuaValue {
  const a = toNumber(interpreter, left);
  const b = toNumber(interpreter, right);
  if (a !== undefined && b !== undefined) return compute(interpreter, operator, a, b);
  const event = arithmeticEvents[operator];
  const handler = interpreter.metamethod(left, event) ?? interpreter.metamethod(right, event);
  if (handler !== undefined) return interpreter.call(handler, [left, right], callerAt(site))[0];
  const isLeftWrong = a === undefined;
  const wrong = isLeftWrong ? left : right;
  throw interpreter.typeError('perform arithmetic on', wrong, site, isLeftWrong ? 0 : 1);
}

function compute(
  interpreter: Interpreter,
  operator: ArithmeticOperator,
  left: number,
  right: number,
): number {
  switch (operator) {
    case '+':
      return left + right;
    case '-':
      return left - right;
    case '*':
      return left * right;
    case '/':
      return left / right;
    case '%':
      return left - Math.floor(left / right) * right;
    case '^':
      return pow(interpreter, left, right);
    case 'negate':
      return -left;
    default:
      return unreachable(operator);
  }
}

export function getIndex(
  interpreter: Interpreter,
  object: LuaValue,
  key: LuaValue,
  site: Site | null,
): LuaValue {
  let holder = object;
  for (let count = 0; count < handlersMax; count += 1) {
    const value = holder instanceof Table ? (holder as LuaTable).get(key) : undefined;
    if (value !== undefined) return value;
    const handler = interpreter.metamethod(holder, '__index');
    if (handler === undefined) {
      if (holder instanceof Table) return undefined;
      throw interpreter.typeError('index', holder, count === 0 ? site : withoutNames(site));
    }
    if (isFunction(handler)) return interpreter.call(handler, [holder, key], callerAt(site))[0];
    interpreter.meter.surcharge(Math.min(count, handlerSteps));
    holder = handler;
  }
  throw interpreter.errorAt(site, 'loop in gettable');
}

export function setIndex(
  interpreter: Interpreter,
  object: LuaValue,
  key: LuaValue,
  value: LuaValue,
  site: Site | null,
): void {
  let holder = object;
  for (let count = 0; count < handlersMax; count += 1) {
    const handler = setterOf(interpreter, holder, key, count === 0 ? site : withoutNames(site));
    if (handler === undefined) {
      rawSet(interpreter, holder as LuaTable, key, value, site);
      return;
    }
    if (isFunction(handler)) {
      interpreter.call(handler, [holder, key, value], callerAt(site));
      return;
    }
    interpreter.meter.surcharge(Math.min(count, handlerSteps));
    holder = handler;
  }
  throw interpreter.errorAt(site, 'loop in settable');
}

/** Returns the `__newindex` handler for an assignment, or undefined if the key is set directly on `holder`. */
function setterOf(
  interpreter: Interpreter,
  holder: LuaValue,
  key: LuaValue,
  site: Site | null,
): LuaValue {
  const isTable = holder instanceof Table;
  if (isTable) {
    const { isReadonly, metatable } = holder as LuaTable;
    if (isReadonly || metatable === null || holder.get(key) !== undefined) return undefined;
  }
  const handler = interpreter.metamethod(holder, '__newindex');
  if (handler === undefined && !isTable) throw interpreter.typeError('index', holder, site);
  return handler;
}

/** Sets a key without metamethods. */
export function rawSet(
  interpreter: Interpreter,
  table: LuaTable,
  key: LuaValue,
  value: LuaValue,
  site: Site | null,
): void {
  if (table.isReadonly) throw interpreter.errorAt(site, 'Attempt to modify a readonly table');
  if (key === undefined) throw interpreter.errorAt(site, 'table index is nil');
  if (typeof key === 'number' && Number.isNaN(key))
    throw interpreter.errorAt(site, 'table index is NaN');
  table.set(key, value);
}

function callerAt(site: Site | null): 'operator' | 'native' {
  return site === null ? 'native' : 'operator';
}

function withoutNames(site: Site | null): Site | null {
  return site && { line: site.line, names: [] };
}

/** Returns whether two values are equal without metamethods. */
export function isSame(interpreter: Interpreter, left: LuaValue, right: LuaValue): boolean {
  if (typeof left === 'string' && typeof right === 'string' && left.length === right.length) {
    spendComparison(interpreter, left.length);
  }
  return left === right;
}

export function equals(interpreter: Interpreter, left: LuaValue, right: LuaValue): boolean {
  if (isSame(interpreter, left, right)) return true;
  if (!(left instanceof Table && right instanceof Table)) return false;
  return compareBy(interpreter, '__eq', left, right) ?? false;
}

export function isLess(
  interpreter: Interpreter,
  left: LuaValue,
  right: LuaValue,
  site: Site | null,
): boolean {
  if (typeof left === 'number' && typeof right === 'number') return left < right;
  if (typeof left === 'string' && typeof right === 'string') {
    spendComparison(interpreter, Math.min(left.length, right.length));
    return left < right;
  }
  return compareBy(interpreter, '__lt', left, right) ?? failOrder(interpreter, left, right, site);
}

export function isLessOrEqual(
  interpreter: Interpreter,
  left: LuaValue,
  right: LuaValue,
  site: Site | null,
): boolean {
  if (typeof left === 'number' && typeof right === 'number') return left <= right;
  if (typeof left === 'string' && typeof right === 'string') {
    spendComparison(interpreter, Math.min(left.length, right.length));
    return left <= right;
  }
  const isLessOrEqual = compareBy(interpreter, '__le', left, right);
  if (isLessOrEqual !== null) return isLessOrEqual;
  const isGreater = compareBy(interpreter, '__lt', right, left);
  return isGreater === null ? failOrder(interpreter, left, right, site) : !isGreater;
}

/** Compares two values with a metamethod such as `__lt`. Returns null unless the values share that metamethod. */
function compareBy(
  interpreter: Interpreter,
  event: ByteString,
  left: LuaValue,
  right: LuaValue,
): boolean | null {
  if (luaTypeOf(left) !== luaTypeOf(right)) return null;
  const handler = interpreter.metamethod(left, event);
  if (handler === undefined || handler !== interpreter.metamethod(right, event)) return null;
  return isTrue(interpreter.call(handler, [left, right], 'operator')[0]);
}

function failOrder(
  interpreter: Interpreter,
  left: LuaValue,
  right: LuaValue,
  site: Site | null,
): never {
  const [first, second] = [luaTypeOf(left), luaTypeOf(right)];
  const what = first === second ? `two ${first} values` : `${first} with ${second}`;
  throw interpreter.errorAt(site, `attempt to compare ${what}`);
}

function spendComparison(interpreter: Interpreter, bytes: number): void {
  if (bytes > freelyComparedBytes) interpreter.meter.spendSteps(bytes >> 6);
  if (bytes >= 64) interpreter.meter.surcharge(bytes >> 5);
}

/** Implements `..`, which is right-associative. */
export function concatenate(
  interpreter: Interpreter,
  values: readonly LuaValue[],
  site: Site | null,
): LuaValue {
  let joined = values[values.length - 1];
  if (typeof joined === 'string') interpreter.meter.spendBytes(joined.length);
  for (let at = values.length - 2; at >= 0; at -= 1) {
    joined = join(interpreter, values[at], joined, site, at);
  }
  return joined;
}

/** Evaluates `left .. right`. `at` is the position of `left` in a chain like `a .. b .. c`, for error messages. */
function join(
  interpreter: Interpreter,
  left: LuaValue,
  right: LuaValue,
  site: Site | null,
  at: number,
): LuaValue {
  const { meter } = interpreter;
  const head = toText(meter, left);
  const tail = toText(meter, right);
  if (head !== undefined && tail !== undefined) {
    meter.spendSteps(2);
    meter.spendBytes(head.length);
    meter.checkLength(head.length + tail.length);
    if (head.length + tail.length <= valueBytesMax) return head + tail;
    throw interpreter.errorAt(site, 'string length overflow');
  }
  const handler =
    interpreter.metamethod(left, '__concat') ?? interpreter.metamethod(right, '__concat');
  if (handler !== undefined) return interpreter.call(handler, [left, right], callerAt(site))[0];
  const isLeftWrong = head === undefined;
  const wrong = isLeftWrong ? left : right;
  throw interpreter.typeError('concatenate', wrong, site, isLeftWrong ? at : at + 1);
}

/** Implements the length operator `#`. */
export function getLength(interpreter: Interpreter, value: LuaValue, site: Site | null): LuaValue {
  if (typeof value === 'string') return value.length;
  if (value instanceof Table) return (value as LuaTable).length;
  throw interpreter.typeError('get length of', value, site);
}
