/** Implements `cjson.encode`. It uses an explicit stack, so deep nesting cannot overflow the JS stack. */

import type { ByteString } from '../base/index.ts';
import type { Interpreter } from './interpreter.ts';
import type { JsonOptions } from './json-options.ts';
import { formatGeneral } from './numbers.ts';
import { Table } from './table.ts';
import { convertPieces, TextBuilder } from './texts.ts';
import { type LuaTable, type LuaValue, luaTypeOf, nullPointer } from './values.ts';

interface OpenTable {
  readonly table: LuaTable;
  /** The number of items of an array; -1 for an object. */
  readonly length: number;
  /** How many of the table's items have been encoded so far. */
  count: number;
  /** For a table encoded as a JSON object, the last key written, from which iteration continues. */
  key: LuaValue;
}

/** What encoding one value as JSON takes from a script's CPU budget. */
const valueSteps = 30;

/** The characters that cjson escapes in strings: double quotes, slashes, backslashes and control characters. */
const escapedChar = /["\\/]|[^ -~\x80-\xff]/;
const escapedChars = new RegExp(escapedChar, 'g');

const shortEscapes: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '/': '\\/',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\f': '\\f',
  '\r': '\\r',
};

export class JsonEncoder {
  readonly #interpreter: Interpreter;
  readonly #options: JsonOptions;
  readonly #open: OpenTable[] = [];
  readonly #json: TextBuilder;

  constructor(interpreter: Interpreter, options: JsonOptions) {
    this.#interpreter = interpreter;
    this.#options = options;
    this.#json = new TextBuilder(interpreter.meter);
  }

  encode(value: LuaValue): ByteString {
    this.#begin(value);
    for (let open = this.#open.at(-1); open; open = this.#open.at(-1)) this.#proceed(open);
    return this.#json.join();
  }

  #add(text: ByteString): void {
    this.#interpreter.meter.spendBytes(text.length + 8);
    this.#json.add(text);
  }

  #fail(value: LuaValue, reason: string) {
    return this.#interpreter.errorInCall(`Cannot serialise ${luaTypeOf(value)}: ${reason}`);
  }

  /** Writes a scalar as JSON. For a table, only opens the array or object; its items are written later. */
  #begin(value: LuaValue): void {
    this.#interpreter.meter.spendSteps(valueSteps);
    if (value instanceof Table) this.#openTable(value as LuaTable);
    else this.#add(this.#scalar(value));
  }

  #scalar(value: LuaValue): ByteString {
    if (typeof value === 'string') return this.#text(value);
    if (typeof value === 'number') return this.#number(value);
    if (value === undefined || value === nullPointer) return 'null';
    if (value === true || value === false) return String(value);
    throw this.#fail(value, 'type not supported');
  }

  #openTable(table: LuaTable): void {
    const depth = this.#open.length + 1;
    if (depth > this.#options.encodeDepthMax) {
      const message = `Cannot serialise, excessive nesting (${depth})`;
      throw this.#interpreter.errorInCall(message);
    }
    const length = this.#arrayLength(table);
    this.#add(length > 0 ? '[' : '{');
    this.#open.push({ table, length: length > 0 ? length : -1, count: 0, key: undefined });
  }

  /** Returns the largest index when all keys are positive integers, and else -1. */
  #arrayLength(table: LuaTable): number {
    const { sparseRatio, sparseSafe, convertsSparseArrays } = this.#options;
    let max = 0;
    let count = 0;
    for (let found = table.next(undefined); found; found = table.next(found[0])) {
      const key = found[0];
      if (!Number.isInteger(key) || (key as number) < 1) {
        this.#interpreter.meter.surcharge(count);
        return -1;
      }
      max = Math.max(max, key as number);
      count += 1;
    }
    this.#interpreter.meter.spendSteps(count);
    const isSparse = sparseRatio > 0 && max > count * sparseRatio && max > sparseSafe;
    if (!isSparse) return max;
    if (!convertsSparseArrays) throw this.#fail(table, 'excessively sparse array');
    return -1;
  }

  #proceed(open: OpenTable): void {
    if (open.length === -1) {
      this.#nextField(open);
    } else if (open.count === open.length) {
      this.#open.pop();
      this.#add(']');
    } else {
      open.count += 1;
      if (open.count > 1) this.#add(',');
      this.#begin(open.table.get(open.count));
    }
  }

  #nextField(open: OpenTable): void {
    const found = open.table.next(open.key);
    if (!found) {
      this.#open.pop();
      this.#add('}');
      return;
    }
    const key = found[0];
    open.key = key;
    open.count += 1;
    if (open.count > 1) this.#add(',');
    if (typeof key === 'number') this.#add(`"${this.#number(key)}":`);
    else if (typeof key === 'string') this.#add(`${this.#text(key)}:`);
    else throw this.#fail(key, 'table key must be a number or string');
    this.#begin(found[1]);
  }

  #text(text: ByteString): ByteString {
    const isPlain = !escapedChar.test(text);
    this.#interpreter.meter.spendSteps(isPlain ? text.length >> 4 : 2 * text.length);
    if (isPlain) return `"${text}"`;
    const { meter } = this.#interpreter;
    let length = 0;
    const pieces = convertPieces(text, (piece) => {
      const escaped = piece.replace(escapedChars, escapeChar);
      meter.surcharge(2 * (escaped.length - piece.length));
      length += escaped.length;
      meter.checkLength(length);
      return escaped;
    });
    return `"${pieces.join('')}"`;
  }

  #number(value: number): ByteString {
    const { invalidNumbers, digits } = this.#options;
    if (Number.isInteger(value) && !Object.is(value, -0) && Math.abs(value) < 10 ** digits)
      return String(value);
    this.#interpreter.meter.surcharge(valueSteps);
    if (Number.isFinite(value)) return formatGeneral(value, digits, this.#interpreter.isExact);
    if (invalidNumbers === 'off') throw this.#fail(value, 'must not be NaN or Inf');
    if (invalidNumbers === 'null') return 'null';
    return Number.isNaN(value) ? 'nan' : formatGeneral(value, digits);
  }
}

function escapeChar(char: string): string {
  return shortEscapes[char] ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
