/** Splits Lua source into tokens. Error messages match those of Lua 5.1, which users already know. */

import type { ByteString } from '../base/index.ts';
import { LuaError } from './lua-error.ts';
import { parseNumber } from './numbers.ts';
import type { Chunk } from './values.ts';

const keywords = new Set(
  (
    'and break do else elseif end false for function if in local nil not or repeat return then true ' +
    'until while'
  ).split(' '),
);

/**
 * A lexical token. `type` is the token itself for keywords and symbols (`while`, `==`), and otherwise a class such as
 * `<name>`. `text` is shown in error messages.
 */
export interface Token {
  readonly type: string;
  readonly text: ByteString;
  /** The value of a number or string literal, or the name of an identifier. */
  readonly value: ByteString | number;
}

const blanks = /[ \t\v\f]+/y;
const newline = /\r\n|\n\r|\n|\r/y;
const name = /[A-Za-z_][A-Za-z0-9_]*/y;
const numeral = /\.?[0-9][0-9.]*(?:[Ee][-+]?)?[A-Za-z0-9_]*/y;
const longBracket = /\[(=*)\[/y;
const shortComment = /[^\r\n]*/y;
const symbol = /\.\.\.|\.\.|==|<=|>=|~=|./sy;
const plainChars = /[^"'\\\r\n]+/y;
const decimalEscape = /[0-9]{1,3}/y;

/** Maps escape letters to characters. Any other character after a backslash is taken literally. */
const escapes: Readonly<Record<string, string>> = {
  a: '\u0007',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};

const endToken: Token = { type: '<eof>', text: '<eof>', value: '' };

export class Lexer {
  /** The line at the end of the token that was read last. */
  line = 1;
  readonly #source: ByteString;
  readonly #chunk: Chunk;
  readonly #isExact: boolean;
  #at = 0;

  constructor(source: ByteString, chunk: Chunk, isExact: boolean) {
    this.#isExact = isExact;
    this.#source = source;
    this.#chunk = chunk;
  }

  read(): Token {
    this.#skipBlanks();
    if (this.#at >= this.#source.length) return endToken;
    const word = this.#take(name);
    if (word !== null) {
      return { type: keywords.has(word) ? word : '<name>', text: word, value: word };
    }
    const digits = this.#take(numeral);
    if (digits !== null) return this.#numberToken(digits);
    const first = this.#source[this.#at] as string;
    if (first === '"' || first === "'") return this.#quotedToken(first);
    if (first === '[') return this.#bracketToken();
    const text = this.#take(symbol) as string;
    return { type: text, text: shownSymbol(text), value: '' };
  }

  /** Creates a syntax error. `near` is the offending token, or null if there is no specific token. */
  error(message: ByteString, near: ByteString | null): LuaError {
    const place = { chunk: this.#chunk, line: this.line };
    // Truncate the token at a NUL byte, as the C implementation does.
    const shown = near === null ? '' : ` near '${near.split('\0', 1)[0]}'`;
    return new LuaError(`${this.#chunk.name}:${this.line}: ${message}${shown}`, place);
  }

  #take(pattern: RegExp): string | null {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#source);
    if (found === null) return null;
    this.#at = pattern.lastIndex;
    return found[0];
  }

  #takeNewline(): boolean {
    if (this.#take(newline) === null) return false;
    this.line += 1;
    return true;
  }

  #skipBlanks(): void {
    for (;;) {
      if (this.#take(blanks) !== null || this.#takeNewline()) continue;
      if (!this.#source.startsWith('--', this.#at)) return;
      this.#at += 2;
      const level = this.#takeLongBracket();
      if (level === null) this.#take(shortComment);
      else this.#longText(level, 'unfinished long comment');
    }
  }

  #numberToken(text: ByteString): Token {
    const value = parseNumber(text, this.#isExact);
    if (value === undefined) throw this.error('malformed number', text);
    return { type: '<number>', text, value };
  }

  /** Returns the number of equals signs of an opening long bracket; null when there is none. */
  #takeLongBracket(): number | null {
    const bracket = this.#take(longBracket);
    return bracket === null ? null : bracket.length - 2;
  }

  #bracketToken(): Token {
    const level = this.#takeLongBracket();
    if (level === null) {
      this.#at += 1;
      if (this.#source[this.#at] !== '=') return { type: '[', text: '[', value: '' };
      const signs = this.#take(/=*/y) as string;
      throw this.error('invalid long string delimiter', `[${signs}`);
    }
    const value = this.#longText(level, 'unfinished long string');
    const signs = '='.repeat(level);
    return { type: '<string>', text: `[${signs}[${value}]${signs}]`, value };
  }

  #longText(level: number, unfinished: string): ByteString {
    this.#takeNewline();
    const signs = '='.repeat(level);
    const end = this.#source.indexOf(`]${signs}]`, this.#at);
    const text = this.#source.slice(this.#at, end === -1 ? undefined : end);
    if (level === 0 && text.includes('[[')) throw this.#nestedError(text);
    const lines = text.split(/\r\n|\n\r|\n|\r/);
    this.line += lines.length - 1;
    if (end === -1) throw this.error(unfinished, '<eof>');
    this.#at = end + level + 2;
    return lines.join('\n');
  }

  #nestedError(text: ByteString): LuaError {
    this.line += text.slice(0, text.indexOf('[[')).split(/\r\n|\n\r|\n|\r/).length - 1;
    return this.error('nesting of [[...]] is deprecated', '[');
  }

  #quotedToken(quote: string): Token {
    this.#at += 1;
    let value = '';
    for (;;) {
      value += this.#take(plainChars) ?? '';
      const char = this.#source[this.#at];
      if (char === undefined) throw this.error('unfinished string', '<eof>');
      if (char === '\n' || char === '\r') throw this.error('unfinished string', quote + value);
      this.#at += 1;
      if (char === quote) return { type: '<string>', text: quote + value + quote, value };
      value += char === '\\' ? this.#escaped(quote + value) : char;
    }
  }

  /** Decodes the escape after a backslash in a string literal. `before`, the literal so far, is quoted in errors. */
  #escaped(before: ByteString): ByteString {
    const digits = this.#take(decimalEscape);
    if (digits !== null) {
      if (Number(digits) > 255) throw this.error('escape sequence too large', before);
      return String.fromCharCode(Number(digits));
    }
    if (this.#takeNewline()) return '\n';
    const char = this.#source[this.#at] ?? '';
    this.#at += char.length;
    return Object.hasOwn(escapes, char) ? (escapes[char] as string) : char;
  }
}

/** Formats a token for a syntax error. A control character is shown by its code, as in `char(7)`. */
function shownSymbol(text: string): string {
  const code = text.charCodeAt(0);
  return text.length === 1 && (code < 32 || code === 127) ? `char(${code})` : text;
}
