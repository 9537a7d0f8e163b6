/** The library `cmsgpack`. Encoding is in msgpack-encoder.ts. */

import type { ByteString } from '../base/index.ts';
import type { ArgumentReader } from './arguments.ts';
import type { Library } from './base-library.ts';
import { floatFrom, integerFrom } from './binary.ts';
import type { Interpreter } from './interpreter.ts';
import { unwindingSteps } from './meter.ts';
import { encodeMsgpack } from './msgpack-encoder.ts';
import { rawSet } from './operators.ts';
import { copyPart } from './texts.ts';
import type { LuaValue } from './values.ts';

/** Decoder limits: the nesting depth of tables, and the number of values that one call may return. */
const depthMax = 256;
const tooDeep = 'too many nested tables in input';
const resultsMax = 8000;

/** The deepest nesting that `cmsgpack.pack` produces. A script is charged extra for decoding deeper levels. */
const shallowDepthMax = 16;

export function msgpackLibrary(interpreter: Interpreter, check: ArgumentReader): Library {
  const unpack = (args: LuaValue[], offset: number, limit: number | null): LuaValue[] => {
    const text = check.text(args, 1);
    checkRange(interpreter, text.length, offset, limit ?? 0);
    const decoder = new MsgpackDecoder(interpreter, text, offset);
    const values = interpreter.meter.keeping(() => decoder.values(limit));
    return limit === null ? values : [decoder.isAtEnd ? -1 : decoder.at, ...values];
  };
  return {
    pack: (args) => {
      if (args.length === 0) throw check.error(0, 'MessagePack pack needs input.');
      return [encodeMsgpack(interpreter, args)];
    },
    unpack: (args) => unpack(args, 0, null),
    unpack_one: (args) => unpack(args, check.optionalInteger(args, 2, 0), 1),
    unpack_limit: (args) => {
      const [limit, offset] = [check.integer(args, 2), check.optionalInteger(args, 3, 0)];
      return unpack(args, offset, limit === 0 && offset === 0 ? null : limit);
    },
  };
}

function checkRange(interpreter: Interpreter, length: number, offset: number, limit: number): void {
  if (offset < 0 || limit < 0) {
    const what = `offset of ${offset} and limit of ${length}`;
    throw interpreter.errorInCall(`Invalid request to unpack with ${what}.`);
  }
  if (offset > length) {
    const what = `Start offset ${offset} greater than input length ${length}.`;
    throw interpreter.errorInCall(what);
  }
}

class MsgpackDecoder {
  readonly #interpreter: Interpreter;
  readonly #text: ByteString;
  at: number;

  constructor(interpreter: Interpreter, text: ByteString, at: number) {
    this.#interpreter = interpreter;
    this.#text = text;
    this.at = at;
  }

  get isAtEnd(): boolean {
    return this.at === this.#text.length;
  }

  /** Decodes the next `limit` values, or all remaining values if `limit` is null. */
  values(limit: number | null): LuaValue[] {
    const values: LuaValue[] = [];
    while (!this.isAtEnd && values.length !== limit) {
      if (values.length >= resultsMax) {
        throw this.#interpreter.errorInCall('too many return values at once');
      }
      values.push(this.#value(0));
    }
    return values;
  }

  #value(depth: number): LuaValue {
    // Throwing from deep recursion is slow, so charge the script in advance for unwinding this level.
    if (depth > shallowDepthMax) this.#interpreter.meter.surcharge(unwindingSteps);
    if (depth > depthMax) {
      this.#interpreter.meter.endIfStrict(tooDeep);
      throw this.#interpreter.errorInCall(tooDeep);
    }
    const first = this.#text.charCodeAt(this.#skip(1));
    if (first <= 0x7f) return first;
    if (first <= 0x8f) return this.#map(first & 0xf, depth);
    if (first <= 0x9f) return this.#array(first & 0xf, depth);
    if (first <= 0xbf) return this.#take(first & 0x1f);
    if (first >= 0xe0) return first - 0x100;
    return this.#sized(first, depth);
  }

  #sized(first: number, depth: number): LuaValue {
    switch (first) {
      case 0xc0:
        return undefined;
      case 0xc2:
      case 0xc3:
        return first === 0xc3;
      case 0xca:
      case 0xcb:
        return floatFrom(this.#take(first === 0xca ? 4 : 8));
      case 0xcc:
      case 0xcd:
      case 0xce:
      case 0xcf:
        return this.#integer(1 << (first - 0xcc), false);
      case 0xd0:
      case 0xd1:
      case 0xd2:
      case 0xd3:
        return this.#integer(1 << (first - 0xd0), true);
      case 0xd9:
      case 0xda:
      case 0xdb:
        return this.#take(this.#integer(1 << (first - 0xd9), false));
      case 0xdc:
      case 0xdd:
        return this.#array(this.#integer(first === 0xdc ? 2 : 4, false), depth);
      case 0xde:
      case 0xdf:
        return this.#map(this.#integer(first === 0xde ? 2 : 4, false), depth);
      default:
        throw this.#interpreter.errorInCall('Bad data format in input.');
    }
  }

  /** Charges the script for the next `length` bytes, and moves past them. Returns where they start. */
  #skip(length: number): number {
    const { meter } = this.#interpreter;
    const start = this.at;
    if (start + length > this.#text.length) {
      throw this.#interpreter.errorInCall('Missing bytes in input.');
    }
    meter.spendSteps(4);
    if (length > 8) meter.spendBytes(length);
    this.at += length;
    return start;
  }

  #take(length: number): ByteString {
    const start = this.#skip(length);
    return copyPart(this.#text, start, this.at);
  }

  #integer(size: number, isSigned: boolean): number {
    if (size === 8) this.#interpreter.meter.surcharge(size);
    if (size === 8 || isSigned) return Number(integerFrom(this.#take(size), isSigned));
    let value = 0;
    for (let at = this.#skip(size); at < this.at; at += 1)
      value = value * 256 + this.#text.charCodeAt(at);
    return value;
  }

  #array(length: number, depth: number): LuaValue {
    const table = this.#interpreter.newTable();
    for (let at = 1; at <= length; at += 1) table.set(at, this.#value(depth + 1));
    return table;
  }

  #map(length: number, depth: number): LuaValue {
    const table = this.#interpreter.newTable();
    for (let count = 0; count < length; count += 1) {
      const key = this.#value(depth + 1);
      rawSet(this.#interpreter, table, key, this.#value(depth + 1), null);
    }
    return table;
  }
}
