/** Implements `cjson.decode`, including lua-cjson's error messages and its extensions to JSON. */

import { type ByteString, toUtf8 } from '../base/index.ts';
import type { Interpreter } from './interpreter.ts';
import type { JsonOptions } from './json-options.ts';
import { parseNumber } from './numbers.ts';
import { ownCopy } from './texts.ts';
import { type LuaTable, type LuaValue, nullPointer } from './values.ts';

interface Token {
  readonly type: string;
  readonly value: LuaValue;
  /** The 1-based position in the input. */
  readonly at: number;
}

interface OpenTable {
  readonly table: LuaTable;
  /** The key under which the next decoded value is stored: a field name, or an array index. */
  key: LuaValue;
}

/** How many Lua steps a script is charged for each JSON token, and for each piece of a string between escapes. */
const tokenSteps = 16;
const pieceSteps = 6;

const blanks = /[ \t\n\r]*/y;
const plainChars = /[^"\\\0]+/y;
const numeral =
  /[-+]?(?:0x[0-9a-f]*\.?[0-9a-f]*(?:p[-+]?\d+)?|(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?|infinity|inf|nan)/iy;
const exactNumeral = new RegExp(`${numeral.source}(?:(?<=nan)\\(\\w*\\))?`, numeral.flags);
const invalidNumeral = /-?(?:0x|0\d|inf|nan)|\+/iy;
const hexUnit = /\\u([0-9a-fA-F]{4})/y;

const symbols: Readonly<Record<string, string>> = {
  '{': 'T_OBJ_BEGIN',
  '}': 'T_OBJ_END',
  '[': 'T_ARR_BEGIN',
  ']': 'T_ARR_END',
  ':': 'T_COLON',
  ',': 'T_COMMA',
};

const words: readonly (readonly [word: string, type: string, value: LuaValue])[] = [
  ['true', 'T_BOOLEAN', true],
  ['false', 'T_BOOLEAN', false],
  ['null', 'T_NULL', nullPointer],
];

const escapes: Readonly<Record<string, string>> = {
  '"': '"',
  '\\': '\\',
  '/': '/',
  b: '\b',
  t: '\t',
  n: '\n',
  f: '\f',
  r: '\r',
};

const scalarTypes = new Set(['T_STRING', 'T_NUMBER', 'T_BOOLEAN', 'T_NULL']);

export class JsonDecoder {
  readonly #interpreter: Interpreter;
  readonly #options: JsonOptions;
  readonly #text: ByteString;
  readonly #open: OpenTable[] = [];
  #at = 0;

  constructor(interpreter: Interpreter, options: JsonOptions, text: ByteString) {
    this.#interpreter = interpreter;
    this.#options = options;
    this.#text = text;
  }

  decode(): LuaValue {
    this.#interpreter.meter.spendSteps(this.#text.length >> 4);
    if (this.#text.length >= 2 && this.#text.slice(0, 2).includes('\0')) {
      throw this.#interpreter.errorInCall('JSON parser does not support UTF-16 or UTF-32');
    }
    let token = this.#next();
    for (;;) {
      const opened = this.#openTable(token);
      if (opened !== null && !opened.isEmpty) {
        token = opened.next;
        continue;
      }
      const value = opened === null ? this.#scalar(token) : this.#open.pop()?.table;
      const next = this.#store(value);
      if (next === null) return this.#result;
      token = next;
    }
  }

  #result: LuaValue;

  /** Starts decoding a JSON object or array, up to its first value. Returns null if `token` is not `{` or `[`. */
  #openTable(token: Token): { readonly isEmpty: boolean; readonly next: Token } | null {
    const isObject = token.type === 'T_OBJ_BEGIN';
    if (!isObject && token.type !== 'T_ARR_BEGIN') return null;
    this.#open.push({ table: this.#interpreter.newTable(), key: isObject ? undefined : 1 });
    const depth = this.#open.length;
    if (depth > this.#options.decodeDepthMax) {
      const message = `Found too many nested data structures (${depth}) at character ${this.#at}`;
      throw this.#interpreter.errorInCall(message);
    }
    const next = this.#next();
    if (next.type === (isObject ? 'T_OBJ_END' : 'T_ARR_END')) return { isEmpty: true, next };
    return { isEmpty: false, next: isObject ? this.#key(next) : next };
  }

  #scalar(token: Token): LuaValue {
    return scalarTypes.has(token.type) ? token.value : this.#fail('value', token);
  }

  /** Takes a key and its colon, and returns the first token of the value. */
  #key(token: Token): Token {
    if (token.type !== 'T_STRING') this.#fail('object key string', token);
    (this.#open.at(-1) as OpenTable).key = token.value;
    const colon = this.#next();
    if (colon.type !== 'T_COLON') this.#fail('colon', colon);
    return this.#next();
  }

  /**
   * Adds a decoded value to the innermost unfinished array or object, and consumes any closing brackets after it.
   * Returns the first token of the next value, or null at the end of the input.
   */
  #store(first: LuaValue): Token | null {
    let value = first;
    for (let open = this.#open.at(-1); open; open = this.#open.at(-1)) {
      const isArray = typeof open.key === 'number';
      open.table.set(open.key, value);
      const token = this.#next();
      if (token.type === (isArray ? 'T_ARR_END' : 'T_OBJ_END')) {
        value = open.table;
        this.#open.pop();
        continue;
      }
      if (token.type !== 'T_COMMA') {
        this.#fail(isArray ? 'comma or array end' : 'comma or object end', token);
      }
      if (!isArray) return this.#key(this.#next());
      open.key = (open.key as number) + 1;
      return this.#next();
    }
    const end = this.#next();
    if (end.type !== 'T_END') this.#fail('the end', end);
    this.#result = value;
    return null;
  }

  #fail(expected: string, { type, value, at }: Token): never {
    const found = type === 'T_ERROR' ? value : type;
    const message = `Expected ${expected} but found ${found} at character ${at}`;
    throw this.#interpreter.errorInCall(message);
  }

  #take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#text);
    if (found !== null) this.#at = pattern.lastIndex;
    return found;
  }

  #next(): Token {
    this.#interpreter.meter.spendSteps(tokenSteps);
    this.#take(blanks);
    const at = this.#at + 1;
    const char = this.#text[this.#at];
    if (char === undefined || char === '\0') return { type: 'T_END', value: undefined, at };
    const symbol = symbols[char];
    if (symbol !== undefined) {
      this.#at += 1;
      return { type: symbol, value: undefined, at };
    }
    if (char === '"') return this.#string(at);
    return this.#word(at) ?? this.#number(char, at);
  }

  #word(at: number): Token | null {
    for (const [word, type, value] of words) {
      if (!this.#text.startsWith(word, this.#at)) continue;
      this.#at += word.length;
      return { type, value, at };
    }
    return null;
  }

  #number(first: string, at: number): Token {
    invalidNumeral.lastIndex = this.#at;
    const isInvalid = invalidNumeral.test(this.#text);
    const isNumeral = /[-0-9]/.test(first);
    if (!isNumeral && !(isInvalid && this.#options.decodesInvalidNumbers)) {
      return { type: 'T_ERROR', value: 'invalid token', at };
    }
    const { isExact } = this.#interpreter;
    const pattern = isExact ? exactNumeral : numeral;
    const found =
      isInvalid && !this.#options.decodesInvalidNumbers ? null : (this.#take(pattern)?.[0] ?? null);
    this.#interpreter.meter.surcharge((found?.length ?? 0) >> 3);
    const value = found === null ? undefined : parseNumber(found, isExact);
    if (value === undefined) return { type: 'T_ERROR', value: 'invalid number', at };
    return { type: 'T_NUMBER', value, at };
  }

  #string(at: number): Token {
    this.#at += 1;
    let value = '';
    for (;;) {
      const plain = this.#take(plainChars)?.[0] ?? '';
      this.#interpreter.meter.spendSteps(pieceSteps);
      this.#interpreter.meter.spendBytes(plain.length + 1);
      value += plain;
      const char = this.#text[this.#at];
      const errorAt = this.#at + 1;
      if (char === undefined || char === '\0') {
        return { type: 'T_ERROR', value: 'unexpected end of string', at: errorAt };
      }
      if (char === '"') {
        this.#at += 1;
        return { type: 'T_STRING', value: ownCopy(value), at };
      }
      const isUnicode = this.#text[this.#at + 1] === 'u';
      const escaped = isUnicode ? this.#unicode() : this.#escape();
      if (escaped === null) {
        const problem = isUnicode ? 'invalid unicode escape code' : 'invalid escape code';
        return { type: 'T_ERROR', value: problem, at: errorAt };
      }
      value += escaped;
    }
  }

  #escape(): string | null {
    const escaped = escapes[this.#text[this.#at + 1] ?? ''];
    this.#at += 2;
    return escaped ?? null;
  }

  #unicode(): ByteString | null {
    const unit = this.#hexUnit();
    if (unit === null || (unit & 0xfc00) === 0xdc00) return null;
    if ((unit & 0xf800) !== 0xd800) return toUtf8(String.fromCharCode(unit));
    const low = this.#hexUnit();
    if (low === null || (low & 0xfc00) !== 0xdc00) return null;
    return toUtf8(String.fromCharCode(unit, low));
  }

  #hexUnit(): number | null {
    const found = this.#take(hexUnit);
    return found === null ? null : Number.parseInt(found[1] as string, 16);
  }
}
