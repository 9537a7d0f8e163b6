/** The parser's token stream, with one token of lookahead and helpers for syntax errors. */

import type { ByteString } from '../base/index.ts';
import type { Lexer, Token } from './lexer.ts';
import type { LuaError } from './lua-error.ts';
import { nativeDepthMax } from './meter.ts';

export class TokenReader {
  readonly #lexer: Lexer;
  #ahead: Token | null = null;
  #depth: number;
  /** The line at which the previous token ended. */
  lastLine = 1;
  current: Token;

  /** `depth` is how deeply native calls are already nested. Those calls and nested syntax share one depth limit. */
  constructor(lexer: Lexer, depth: number) {
    this.#lexer = lexer;
    this.#depth = depth;
    this.current = this.#lexer.read();
  }

  /** The line at which the current token ends. */
  get line(): number {
    return this.#lexer.line;
  }

  next(): Token {
    const before = this.current;
    this.lastLine = this.#lexer.line;
    this.current = this.#ahead ?? this.#lexer.read();
    this.#ahead = null;
    return before;
  }

  peek(): Token {
    this.#ahead ??= this.#lexer.read();
    return this.#ahead;
  }

  is(type: string): boolean {
    return this.current.type === type;
  }

  /** Consumes the current token if it has this type, and returns whether it did. */
  skip(type: string): boolean {
    const isCurrent = this.is(type);
    if (isCurrent) this.next();
    return isCurrent;
  }

  expect(type: string): Token {
    if (!this.is(type)) throw this.error(`'${type}' expected`);
    return this.next();
  }

  /** Consumes the closing token `type` that matches `opening` on `line`, or throws a syntax error. */
  close(type: string, opening: string, line: number): void {
    if (this.skip(type)) return;
    const where = line === this.line ? '' : ` (to close '${opening}' at line ${line})`;
    throw this.error(`'${type}' expected${where}`);
  }

  name(): ByteString {
    return this.expect('<name>').text;
  }

  error(message: ByteString): LuaError {
    return this.#lexer.error(message, this.current.text);
  }

  /** Throws a syntax error that does not name a token. */
  fail(message: ByteString): never {
    throw this.#lexer.error(message, null);
  }

  /** Runs `parse` one nesting level deeper, with a limit so that no script can overflow the JS stack. */
  nested<T>(parse: () => T): T {
    this.#depth += 1;
    if (this.#depth > nativeDepthMax) this.fail('chunk has too many syntax levels');
    const parsed = parse();
    this.#depth -= 1;
    return parsed;
  }
}
