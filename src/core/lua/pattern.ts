/** Lua pattern matching for `string.find`, `match`, `gmatch` and `gsub`, following lstrlib.c of Lua 5.1. */

import type { ByteString } from '../base/index.ts';
import type { Interpreter } from './interpreter.ts';
import { unwindingSteps } from './meter.ts';
import { copyPart } from './texts.ts';
import type { LuaValue } from './values.ts';

/** The maximum number of captures in one pattern, as in Lua 5.1. */
const capturesMax = 32;

/**
 * The maximum recursion depth of the matcher, which protects the JS stack. It only affects unrealistic patterns, such
 * as `.?` repeated a thousand times.
 */
const matchDepthMax = 200;
const tooComplex = 'pattern too complex';

/** What each attempt to match a pattern charges against the script's step limit. */
const attemptSteps = 3;

/** The extra charge against the script's step limit for a capture, a back-reference or a frontier (`%f`). */
const specialSteps = 4;

/** Sentinel values of `Capture.length`: a capture that is not closed yet, and a position capture `()`. */
const openLength = -1;
const positionLength = -2;

interface Capture {
  readonly start: number;
  length: number;
}

/** The current positions in the text (`at`, -1 after a mismatch) and in the pattern. */
interface Cursor {
  at: number;
  patternAt: number;
}

const classTests: Readonly<Record<string, RegExp>> = {
  a: /[A-Za-z]/,
  c: /[^ -~\x80-\xff]/,
  d: /[0-9]/,
  l: /[a-z]/,
  p: /[!-/:-@[-`{-~]/,
  s: /[\t-\r ]/,
  u: /[A-Z]/,
  w: /[A-Za-z0-9]/,
  x: /[A-Fa-f0-9]/,
  z: /\0/,
};

/** Character class membership, as classes[letter code][char code]. Each is made on first use, to keep the start short. */
const classes: (readonly boolean[] | null)[] = [];

/** Returns null if the letter names no class. An upper-case letter is the complement. */
function newClass(letter: string): boolean[] | null {
  const test = classTests[letter.toLowerCase()];
  if (!test) return null;
  return Array.from(
    { length: 256 },
    (_, code) => test.test(String.fromCharCode(code)) === letter >= 'a',
  );
}

/** Matches one pattern against one text, from any start. */
export class Matcher {
  readonly #interpreter: Interpreter;
  readonly text: ByteString;
  readonly #pattern: ByteString;
  #captures: Capture[] = [];
  #depth = 0;

  constructor(interpreter: Interpreter, text: ByteString, pattern: ByteString) {
    this.#interpreter = interpreter;
    this.text = text;
    this.#pattern = pattern;
  }

  /** Matches at `start` and returns the end position, or -1. Pass a `patternAt` of 1 to skip a leading `^`. */
  match(start: number, patternAt: number): number {
    this.#captures = [];
    this.#depth = -1;
    this.#interpreter.meter.spendSteps(attemptSteps);
    return this.#match(start, patternAt);
  }

  /** Returns the captures of the latest match, or the whole match when there are none. */
  captures(start: number, end: number): LuaValue[] {
    const count = Math.max(1, this.#captures.length);
    const values: LuaValue[] = [];
    for (let at = 0; at < count; at += 1) values.push(this.capture(at, start, end));
    return values;
  }

  /** The captures of the latest match. Empty when the pattern has none. */
  get ownCaptures(): LuaValue[] {
    return this.#captures.length === 0 ? [] : this.captures(0, 0);
  }

  capture(at: number, start: number, end: number): LuaValue {
    const capture = this.#captures[at];
    if (!capture) {
      if (at === 0) return this.#slice(start, end);
      throw this.#error('invalid capture index');
    }
    if (capture.length === openLength) throw this.#error('unfinished capture');
    if (capture.length === positionLength) return capture.start + 1;
    return this.#slice(capture.start, capture.start + capture.length);
  }

  #slice(start: number, end: number): ByteString {
    this.#interpreter.meter.spendBytes(end - start);
    return copyPart(this.text, start, end);
  }

  #error(message: ByteString) {
    this.#interpreter.meter.surcharge(Math.max(0, this.#depth) * unwindingSteps);
    return this.#interpreter.errorInCall(message);
  }

  /** Matches the rest of the pattern. It calls itself for items that have several ways to match. */
  #match(at: number, patternAt: number): number {
    this.#depth += 1;
    if (this.#depth > matchDepthMax) {
      this.#interpreter.meter.endIfStrict(tooComplex);
      throw this.#error(tooComplex);
    }
    const cursor = { at, patternAt };
    let end: number | null = null;
    while (end === null) {
      this.#interpreter.meter.spendSteps(1);
      end = this.#step(cursor);
    }
    this.#depth -= 1;
    return end;
  }

  /**
   * Matches one pattern item. Returns the end of the whole match, -1 on failure, or null if the cursor advanced and the
   * caller should continue with the next item.
   */
  #step(cursor: Cursor): number | null {
    const { at, patternAt } = cursor;
    switch (this.#pattern[patternAt]) {
      case undefined:
        return at;
      case '(':
        return this.#openCapture(at, patternAt + 1);
      case ')':
        return this.#closeCapture(at, patternAt + 1);
      case '$':
        if (patternAt + 1 < this.#pattern.length) return this.#item(cursor);
        return at === this.text.length ? at : -1;
      case '%': {
        const special = this.#special(at, patternAt);
        if (special === null) return this.#item(cursor);
        Object.assign(cursor, special);
        return special.at === -1 ? -1 : null;
      }
      default:
        return this.#item(cursor);
    }
  }

  /** Matches a character or class, with its optional quantifier. */
  #item(cursor: Cursor): number | null {
    const { at, patternAt } = cursor;
    const itemEnd = this.#itemEnd(patternAt);
    switch (this.#pattern[itemEnd]) {
      case '*':
        return this.#matchMost(at, patternAt, itemEnd, 0);
      case '+':
        return this.#matchMost(at, patternAt, itemEnd, 1);
      case '-':
        return this.#matchLeast(at, patternAt, itemEnd);
      case '?': {
        const isMatch = this.#isMatch(at, patternAt, itemEnd);
        const end = isMatch ? this.#match(at + 1, itemEnd + 1) : -1;
        cursor.patternAt = itemEnd + 1;
        return end === -1 ? null : end;
      }
      default:
        if (!this.#isMatch(at, patternAt, itemEnd)) return -1;
        cursor.at = at + 1;
        cursor.patternAt = itemEnd;
        return null;
    }
  }

  /** Matches `%b` (balanced pair), `%f` (frontier) or a back-reference like `%1`. Null for any other `%` item. */
  #special(at: number, patternAt: number): Cursor | null {
    const kind = this.#pattern[patternAt + 1] ?? '';
    if (kind === 'b') return { at: this.#balanced(at, patternAt + 2), patternAt: patternAt + 4 };
    if (kind === 'f') return this.#frontier(at, patternAt + 2);
    if (kind < '0' || kind > '9' || kind === '') return null;
    return { at: this.#repeated(at, Number(kind) - 1), patternAt: patternAt + 2 };
  }

  #balanced(start: number, patternAt: number): number {
    const [open, close] = [this.#pattern[patternAt], this.#pattern[patternAt + 1]];
    if (open === undefined || close === undefined) throw this.#error('unbalanced pattern');
    if (this.text[start] !== open) return -1;
    let depth = 1;
    for (let at = start + 1; at < this.text.length; at += 1) {
      this.#interpreter.meter.spendSteps(1);
      const char = this.text[at];
      if (char === close) {
        depth -= 1;
        if (depth === 0) return at + 1;
      } else if (char === open) {
        depth += 1;
      }
    }
    return -1;
  }

  #frontier(at: number, patternAt: number): Cursor {
    if (this.#pattern[patternAt] !== '[') throw this.#error("missing '[' after '%f' in pattern");
    this.#interpreter.meter.surcharge(specialSteps);
    const end = this.#itemEnd(patternAt);
    const isFrontier =
      !this.#isInSet(this.#codeAt(at - 1), patternAt, end - 1) &&
      this.#isInSet(this.#codeAt(at), patternAt, end - 1);
    return { at: isFrontier ? at : -1, patternAt: end };
  }

  /** Returns the character code at a position, or 0 outside the text. */
  #codeAt(at: number): number {
    return at < 0 || at >= this.text.length ? 0 : this.text.charCodeAt(at);
  }

  #repeated(at: number, index: number): number {
    const capture = this.#captures[index];
    if (!capture || capture.length === openLength) throw this.#error('invalid capture index');
    const { length } = capture;
    if (length === positionLength) return -1;
    this.#interpreter.meter.spendSteps(length >> 4);
    this.#interpreter.meter.surcharge(specialSteps);
    const text = this.text.slice(capture.start, capture.start + length);
    return this.text.startsWith(text, at) ? at + length : -1;
  }

  #openCapture(at: number, patternAt: number): number {
    const isPosition = this.#pattern[patternAt] === ')';
    if (this.#captures.length >= capturesMax) throw this.#error('too many captures');
    const depth = this.#captures.length;
    this.#captures.push({ start: at, length: isPosition ? positionLength : openLength });
    const end = this.#match(at, isPosition ? patternAt + 1 : patternAt);
    if (end === -1) this.#captures.length = depth;
    return end;
  }

  #closeCapture(at: number, patternAt: number): number {
    const capture = this.#captures.findLast(({ length }) => length === openLength);
    if (!capture) throw this.#error('invalid pattern capture');
    this.#interpreter.meter.surcharge(specialSteps);
    capture.length = at - capture.start;
    const end = this.#match(at, patternAt);
    if (end === -1) capture.length = openLength;
    return end;
  }

  #matchMost(start: number, patternAt: number, itemEnd: number, countMin: number): number {
    let at = start;
    while (this.#isMatch(at, patternAt, itemEnd)) {
      this.#interpreter.meter.spendSteps(1);
      at += 1;
    }
    for (; at >= start + countMin; at -= 1) {
      const end = this.#match(at, itemEnd + 1);
      if (end !== -1) return end;
    }
    return -1;
  }

  #matchLeast(start: number, patternAt: number, itemEnd: number): number {
    for (let at = start; ; at += 1) {
      const end = this.#match(at, itemEnd + 1);
      if (end !== -1) return end;
      if (!this.#isMatch(at, patternAt, itemEnd)) return -1;
    }
  }

  /** Returns the end of the pattern item at `patternAt`, excluding its quantifier. */
  #itemEnd(patternAt: number): number {
    const pattern = this.#pattern;
    if (pattern[patternAt] === '%') {
      if (patternAt + 1 >= pattern.length) {
        throw this.#error("malformed pattern (ends with '%')");
      }
      return patternAt + 2;
    }
    if (pattern[patternAt] !== '[') return patternAt + 1;
    let at = patternAt + (pattern[patternAt + 1] === '^' ? 2 : 1);
    do at += pattern[at] === '%' ? 2 : 1;
    while (at < pattern.length && pattern[at] !== ']');
    this.#interpreter.meter.surcharge((at - patternAt) >> 3);
    if (at >= pattern.length) throw this.#error("malformed pattern (missing ']')");
    return at + 1;
  }

  #isMatch(at: number, patternAt: number, itemEnd: number): boolean {
    if (at >= this.text.length) return false;
    const code = this.text.charCodeAt(at);
    switch (this.#pattern[patternAt]) {
      case '.':
        return true;
      case '%':
        return isInClass(code, this.#pattern.charCodeAt(patternAt + 1));
      case '[':
        return this.#isInSet(code, patternAt, itemEnd - 1);
      default:
        return this.#pattern.charCodeAt(patternAt) === code;
    }
  }

  /** True when a character matches the set, such as `[a-z]`, whose brackets are at `patternAt` and `end`. */
  #isInSet(code: number, patternAt: number, end: number): boolean {
    const isNegated = this.#pattern[patternAt + 1] === '^';
    this.#interpreter.meter.spendSteps((end - patternAt) >> 2);
    let at = patternAt + (isNegated ? 2 : 1);
    while (at < end) {
      const memberEnd = this.#memberEnd(at, end);
      if (this.#isMember(code, at, memberEnd)) return !isNegated;
      at = memberEnd;
    }
    return isNegated;
  }

  /** Returns the position after one member of a `[...]` set: a character, a range (`a-z`) or a class (`%d`). */
  #memberEnd(at: number, end: number): number {
    if (this.#pattern[at] === '%') return at + 2;
    return this.#pattern[at + 1] === '-' && at + 2 < end ? at + 3 : at + 1;
  }

  #isMember(code: number, at: number, end: number): boolean {
    const first = this.#pattern.charCodeAt(at);
    if (this.#pattern[at] === '%') return isInClass(code, this.#pattern.charCodeAt(at + 1));
    return first <= code && code <= this.#pattern.charCodeAt(end - 1);
  }
}

/** Tests a character against `%<letter>`. A letter that is not a class name matches literally. */
function isInClass(code: number, letter: number): boolean {
  if (classes[letter] === undefined) classes[letter] = newClass(String.fromCharCode(letter));
  return classes[letter]?.[code] ?? code === letter;
}
