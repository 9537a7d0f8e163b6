/** Implements `cmsgpack.pack`, which encodes Lua values as MessagePack. */

import type { ByteString } from '../base/index.ts';
import { floatBytes, integerBytes } from './binary.ts';
import type { Interpreter } from './interpreter.ts';
import { Table } from './table.ts';
import { TextBuilder } from './texts.ts';
import type { LuaTable, LuaValue } from './values.ts';

/** What encoding one value as MessagePack takes from a script's CPU budget. */
const valueSteps = 16;

/** Tables nested deeper than this are encoded as nil, so that encoding a cyclic table terminates. */
const depthMax = 16;

/** A MessagePack length header: the single byte `base + length` up to `baseMax`, else a type byte and the length. */
interface LengthForm {
  readonly base: number;
  readonly baseMax: number;
  readonly sized: readonly (readonly [bytes: number, first: number])[];
}

const textForm: LengthForm = {
  base: 0xa0,
  baseMax: 31,
  sized: [
    [1, 0xd9],
    [2, 0xda],
    [4, 0xdb],
  ],
};
const arrayForm: LengthForm = {
  base: 0x90,
  baseMax: 15,
  sized: [
    [2, 0xdc],
    [4, 0xdd],
  ],
};
const mapForm: LengthForm = {
  base: 0x80,
  baseMax: 15,
  sized: [
    [2, 0xde],
    [4, 0xdf],
  ],
};

export function encodeMsgpack(interpreter: Interpreter, values: readonly LuaValue[]): ByteString {
  const packed = new TextBuilder(interpreter.meter);
  for (const value of values) encodeValue(interpreter, packed, value, 0);
  interpreter.meter.spendBytes(packed.length);
  return packed.join();
}

function encodeValue(
  interpreter: Interpreter,
  packed: TextBuilder,
  value: LuaValue,
  depth: number,
): void {
  interpreter.meter.spendSteps(valueSteps);
  if (typeof value === 'number') packed.add(encodeNumber(value, interpreter.isExact));
  else if (typeof value === 'string') {
    interpreter.meter.spendBytes(value.length);
    packed.add(header(textForm, value.length) + value);
  } else if (value === true || value === false) packed.add(value ? '\xc3' : '\xc2');
  else if (value instanceof Table && depth < depthMax)
    encodeTable(interpreter, packed, value as LuaTable, depth + 1);
  else packed.add('\xc0');
}

function header({ base, baseMax, sized }: LengthForm, length: number): ByteString {
  if (length <= baseMax) return String.fromCharCode(base | length);
  const [bytes, first] = sized.find(([size]) => length < 2 ** (8 * size)) ?? [4, 0];
  return String.fromCharCode(first) + integerBytes(BigInt(length), bytes);
}

function encodeNumber(value: number, isExact: boolean): ByteString {
  const fits = Math.abs(value) < 2 ** 63 || (isExact && value === -(2 ** 63));
  if (!Number.isInteger(value) || !fits) {
    const isSingle = Object.is(Math.fround(value), value);
    return isSingle ? `\xca${floatBytes(value, 4)}` : `\xcb${floatBytes(value, 8)}`;
  }
  if (value >= -32 && value <= 127) return String.fromCharCode(value & 0xff);
  const isNegative = value < 0;
  const sizeIndex = [1, 2, 4, 8].findIndex((size) =>
    isNegative ? value >= -(2 ** (8 * size - 1)) : value < 2 ** (8 * size),
  );
  const first = (isNegative ? 0xd0 : 0xcc) + sizeIndex;
  return String.fromCharCode(first) + integerBytes(BigInt(value), 2 ** sizeIndex);
}

function encodeTable(
  interpreter: Interpreter,
  packed: TextBuilder,
  table: LuaTable,
  depth: number,
): void {
  const add = (value: LuaValue) => encodeValue(interpreter, packed, value, depth);
  const { isArray, count } = inspect(interpreter, table);
  if (isArray) {
    packed.add(header(arrayForm, count));
    for (let at = 1; at <= count; at += 1) add(table.get(at));
  } else {
    packed.add(header(mapForm, count));
    for (let found = table.next(undefined); found; found = table.next(found[0])) {
      add(found[0]);
      add(found[1]);
    }
  }
}

/** Counts a table's keys. The table is an array if its keys are exactly 1..n. */
function inspect(
  interpreter: Interpreter,
  table: LuaTable,
): { readonly isArray: boolean; readonly count: number } {
  let [count, max, hasOtherKeys] = [0, 0, false];
  for (let found = table.next(undefined); found; found = table.next(found[0])) {
    const [key] = found;
    count += 1;
    if (Number.isInteger(key) && (key as number) > 0) max = Math.max(max, key as number);
    else hasOtherKeys = true;
  }
  interpreter.meter.spendSteps(count);
  return { isArray: !hasOtherKeys && max === count, count };
}
