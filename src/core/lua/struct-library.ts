/** The Lua library `struct`, which packs and unpacks C-style binary data. */

import type { ByteString } from '../base/index.ts';
import type { ArgumentReader } from './arguments.ts';
import type { Library } from './base-library.ts';
import { floatBytes, floatFrom, integerBytes, integerFrom } from './binary.ts';
import type { Interpreter } from './interpreter.ts';
import { copyPart, ownCopy, reversed, TextBuilder } from './texts.ts';
import type { LuaValue } from './values.ts';

/** What each option in a format string charges against the script's step limit. */
const optionSteps = 32;

const integerSizeMax = 32;
const defaultAlignment = 8;
const intMax = 2 ** 31 - 1;

/** The size in bytes of each format option, as on a 64-bit platform. */
const sizes: Readonly<Record<string, number>> = { b: 1, h: 2, l: 8, t: 8, f: 4, d: 8, x: 1 };
const integerOptions = 'bBhHlLTiI';

interface Item {
  readonly option: string;
  readonly size: number;
  /** The number of alignment bytes before this item in the packed data. */
  readonly padding: number;
  readonly isLittle: boolean;
}

export function structLibrary(interpreter: Interpreter, check: ArgumentReader): Library {
  return {
    pack: (args) => [pack(interpreter, check, [...args, undefined])],
    unpack: (args) => unpack(interpreter, check, args),
    size: (args) => {
      const layout = new Layout(interpreter, check, check.text(args, 1));
      let at = 0;
      for (let item = layout.next(at); item; item = layout.next(at)) {
        if (item.option === 's') throw check.error(1, "option 's' has no fixed size");
        if (item.option === 'c' && item.size === 0) {
          throw check.error(1, "option 'c0' has no fixed size");
        }
        at += item.padding + item.size;
      }
      return [at];
    },
  };
}

/** Reads a format. Options without data, such as the byte order, only change how others are read. */
class Layout {
  readonly #interpreter: Interpreter;
  readonly #check: ArgumentReader;
  readonly #format: ByteString;
  #at = 0;
  #isLittle = true;
  #alignment = 1;

  constructor(interpreter: Interpreter, check: ArgumentReader, format: ByteString) {
    this.#interpreter = interpreter;
    this.#check = check;
    interpreter.meter.spendSteps(format.length >> 4);
    this.#format = format.split('\0', 1)[0] as ByteString;
  }

  /** Returns the format's next item, or null at its end. `position` is the data offset, used for alignment. */
  next(position: number): Item | null {
    for (;;) {
      const option = this.#format[this.#at];
      if (option === undefined) return null;
      this.#at += 1;
      this.#interpreter.meter.spendSteps(optionSteps);
      if (option === 's') return { option, size: 0, padding: 0, isLittle: this.#isLittle };
      const size = this.#size(option);
      if (size === null) {
        this.#control(option);
        continue;
      }
      const padding = option === 'c' ? 0 : this.#padding(position, size);
      return { option, size, padding, isLittle: this.#isLittle };
    }
  }

  #number(otherwise: number): number {
    const digits = /^\d*/.exec(this.#format.slice(this.#at))?.[0] ?? '';
    this.#at += digits.length;
    this.#interpreter.meter.surcharge(digits.length >> 2);
    if (Number(digits) > intMax) throw this.#interpreter.errorInCall('integral size overflow');
    return digits === '' ? otherwise : Number(digits);
  }

  /** Returns an option's size in bytes, or null for a control option such as the byte order. */
  #size(option: string): number | null {
    if (option === 'c') return this.#number(1);
    if (option === 'i' || option === 'I') {
      const size = this.#number(4);
      if (size <= integerSizeMax) return size;
      const what = `integral size ${size} is larger than limit of ${integerSizeMax}`;
      throw this.#interpreter.errorInCall(what);
    }
    const isKnown = integerOptions.includes(option) || 'fdx'.includes(option);
    return isKnown && option !== 't' ? (sizes[option.toLowerCase()] as number) : null;
  }

  #padding(position: number, size: number): number {
    if (size === 0) return 0;
    const unit = Math.min(size, this.#alignment);
    return (unit - (position & (unit - 1))) & (unit - 1);
  }

  #control(option: string): void {
    if (option === ' ') return;
    if (option === '>' || option === '<') {
      this.#isLittle = option === '<';
      return;
    }
    if (option !== '!') throw this.#check.error(1, `invalid format option '${option}'`);
    const alignment = this.#number(defaultAlignment);
    if (alignment < 1 || !Number.isInteger(Math.log2(alignment))) {
      throw this.#interpreter.errorInCall(`alignment ${alignment} is not a power of 2`);
    }
    this.#alignment = alignment;
  }
}

function pack(interpreter: Interpreter, check: ArgumentReader, args: LuaValue[]): ByteString {
  const layout = new Layout(interpreter, check, check.text(args, 1));
  const data = new TextBuilder(interpreter.meter);
  let used = 1;
  for (let item = layout.next(0); item; item = layout.next(data.length)) {
    if (item.option !== 'x') used += 1;
    const bytes = packItem(check, args, used, item);
    interpreter.meter.spendBytes(item.padding + bytes.length);
    data.add('\0'.repeat(item.padding) + bytes);
  }
  return data.join();
}

function packItem(
  check: ArgumentReader,
  args: LuaValue[],
  at: number,
  { option, size, isLittle }: Item,
): ByteString {
  if (option === 'x') return '\0';
  if (option === 'c' || option === 's') {
    const text = check.text(args, at);
    const wanted = size === 0 ? text.length : size;
    if (text.length < wanted) throw check.error(at + 1, 'string too short');
    return copyPart(text, 0, wanted) + (option === 's' ? '\0' : '');
  }
  const value = check.number(args, at);
  const isFloat = option === 'f' || option === 'd';
  const bytes = isFloat ? floatBytes(value, size as 4 | 8) : packInteger(value, size);
  return ordered(bytes, isLittle);
}

/** Packs an integer. Sizes above 8 bytes are zero-extended, because the C library works with 64 bits. */
function packInteger(value: number, size: number): ByteString {
  const isLarge = value >= 2 ** 63 && value < 2 ** 64;
  const isSmall = Math.abs(value) < 2 ** 63;
  const integer = isLarge || isSmall ? BigInt(Math.trunc(value)) : -(2n ** 63n);
  return integerBytes(BigInt.asUintN(64, integer), size);
}

function ordered(bytes: ByteString, isLittle: boolean): ByteString {
  return isLittle ? reversed(bytes) : bytes;
}

function unpack(interpreter: Interpreter, check: ArgumentReader, args: LuaValue[]): LuaValue[] {
  const layout = new Layout(interpreter, check, check.text(args, 1));
  const data = check.text(args, 2);
  let at = check.optionalInteger(args, 3, 1) - 1;
  if (at < 0) throw check.error(3, 'offset must be 1 or greater');
  const values: LuaValue[] = [];
  for (let item = layout.next(at); item; item = layout.next(at)) {
    at += item.padding;
    const size = sizeIn(interpreter, item, data, at, values);
    if (at + size > data.length) throw check.error(2, 'data string too short');
    const bytes = data.slice(at, at + size);
    at += size;
    if (item.option === 'x') continue;
    if (item.option === 'c') interpreter.meter.surchargeBytes(bytes.length);
    values.push(unpackItem(item, bytes));
  }
  return [...values, at + 1];
}

/** Returns an item's size in bytes. For format `c0`, the size is the last unpacked value. Format `s` ends at a NUL. */
function sizeIn(
  interpreter: Interpreter,
  { option, size }: Item,
  data: ByteString,
  at: number,
  values: LuaValue[],
): number {
  if (option === 's') {
    const end = data.indexOf('\0', at);
    if (end === -1) {
      interpreter.meter.surcharge(data.length >> 6);
      throw interpreter.errorInCall('unfinished string in data');
    }
    interpreter.meter.spendBytes(end - at);
    return end + 1 - at;
  }
  if (option !== 'c' || size > 0) return size;
  const previous = values.pop();
  if (typeof previous !== 'number') {
    throw interpreter.errorInCall("format 'c0' needs a previous size");
  }
  // A NaN size would turn the script's memory usage into NaN, which never exceeds the memory limit. The first version
  // of the script limits overlooked this, so only later versions (`isStrict`) reject it.
  const isInvalid = previous < 0 || (Number.isNaN(previous) && interpreter.meter.isStrict);
  return isInvalid ? Number.POSITIVE_INFINITY : Math.trunc(previous);
}

function unpackItem({ option, isLittle }: Item, bytes: ByteString): LuaValue {
  if (option === 's') return ownCopy(bytes.slice(0, -1));
  if (option === 'c') return ownCopy(bytes);
  const highFirst = ordered(bytes, isLittle);
  if (option === 'f' || option === 'd') return floatFrom(highFirst);
  const isSigned = option === option.toLowerCase();
  return Number(integerFrom(highFirst.slice(-8), isSigned));
}
