/** Lua's `string` library. Its functions can also be called as methods, as in `s:upper()`. */

import { type ByteString, valueBytesMax } from '../base/index.ts';
import type { ArgumentReader } from './arguments.ts';
import type { Library } from './base-library.ts';
import { format } from './format.ts';
import type { Interpreter } from './interpreter.ts';
import { getIndex, toText } from './operators.ts';
import { Matcher } from './pattern.ts';
import { Table } from './table.ts';
import { copyPart, reversed, textOfCodes } from './texts.ts';
import { isFunction, isTrue, type LuaValue, luaTypeOf } from './values.ts';

const specialChars = /[\^$*+?.([%-]/;

/** How much of a script's CPU budget, in steps, each character of a `gsub` replacement template costs. */
const templateSteps = 4;

/** The maximum number of values that `string.byte` may return. */
const resultsMax = 8000;

export function stringLibrary(interpreter: Interpreter, check: ArgumentReader): Library {
  const { meter } = interpreter;
  const gmatch = (args: LuaValue[]) => [iterateMatches(interpreter, check, args)];
  /** Counts a new string against the script's CPU and memory budgets, and returns it as a Lua result list. */
  const made = (text: ByteString) => {
    meter.spendSteps(6);
    meter.spendBytes(text.length);
    return [text];
  };
  /** Returns the first argument as a string, and counts its length against the script's CPU budget. */
  const scanned = (args: LuaValue[]) => {
    const text = check.text(args, 1);
    meter.spendSteps(text.length);
    return text;
  };
  return {
    len: (args) => [check.text(args, 1).length],
    sub: (args) => made(slice(check, args)),
    lower: (args) => made(shiftCase(scanned(args), 'A', 'a')),
    upper: (args) => made(shiftCase(scanned(args), 'a', 'A')),
    reverse: (args) => made(reversed(scanned(args))),
    rep: (args) => [repeat(interpreter, check, args)],
    byte: (args) => bytes(interpreter, check, args),
    char: (args) => {
      meter.spendSteps(args.length);
      meter.surchargeBytes(args.length);
      return [textOfCodes(args.length, (at) => charCode(check, args, at + 1))];
    },
    format: (args) => [format(interpreter, check, args)],
    find: (args) => find(interpreter, check, args, true),
    match: (args) => find(interpreter, check, args, false),
    gmatch,
    gfind: gmatch,
    gsub: (args) => replace(interpreter, check, args),
    dump: () => {
      throw interpreter.errorInCall('unable to dump given function');
    },
  };
}

const letterCount = 26;

/** Changes the case of ASCII letters. For example, `shiftCase(text, 'A', 'a')` converts to lower case. */
function shiftCase(text: ByteString, from: string, to: string): ByteString {
  const first = from.charCodeAt(0);
  const shift = to.charCodeAt(0) - first;
  return textOfCodes(text.length, (at) => {
    const code = text.charCodeAt(at);
    return code >= first && code < first + letterCount ? code + shift : code;
  });
}

/** Resolves a 1-based Lua string position, where a negative one counts from the end. */
function positionIn(length: number, at: number): number {
  return Math.max(0, at < 0 ? at + length + 1 : at);
}

function slice(check: ArgumentReader, args: LuaValue[]): ByteString {
  const text = check.text(args, 1);
  const start = positionIn(text.length, check.integer(args, 2));
  const end = positionIn(text.length, check.optionalInteger(args, 3, -1));
  return copyPart(text, Math.max(0, start - 1), end);
}

function repeat(interpreter: Interpreter, check: ArgumentReader, args: LuaValue[]): ByteString {
  const text = check.text(args, 1);
  const count = Math.max(0, check.int(args, 2));
  interpreter.meter.spendBytes(text.length * count);
  if (text.length * count > valueBytesMax) {
    throw interpreter.errorAt(null, 'string length overflow');
  }
  return text.repeat(count);
}

function bytes(interpreter: Interpreter, check: ArgumentReader, args: LuaValue[]): LuaValue[] {
  const text = check.text(args, 1);
  const start = positionIn(text.length, check.optionalInteger(args, 2, 1));
  const end = Math.min(text.length, positionIn(text.length, check.optionalInteger(args, 3, start)));
  const codes: LuaValue[] = [];
  if (end - start >= resultsMax) throw interpreter.errorInCall('string slice too long');
  interpreter.meter.spendSteps(Math.max(0, end - start));
  for (let at = Math.max(1, start); at <= end; at += 1) codes.push(text.charCodeAt(at - 1));
  return codes;
}

function charCode(check: ArgumentReader, args: LuaValue[], at: number): number {
  const code = check.int(args, at);
  if (code < 0 || code > 255) throw check.error(at, 'invalid value');
  return code;
}

/** Truncates a pattern at its first NUL byte, as the C implementation does. */
function patternOf(interpreter: Interpreter, text: ByteString): ByteString {
  interpreter.meter.spendSteps(text.length >> 2);
  return text.split('\0', 1)[0] as ByteString;
}

function find(
  interpreter: Interpreter,
  check: ArgumentReader,
  args: LuaValue[],
  wantsPosition: boolean,
): LuaValue[] {
  const [text, whole] = [check.text(args, 1), check.text(args, 2)];
  const init = positionIn(text.length, check.optionalInteger(args, 3, 1));
  const start = Math.min(text.length, Math.max(0, init - 1));
  const pattern = patternOf(interpreter, whole);
  if (wantsPosition && (isTrue(args[3]) || !specialChars.test(pattern))) {
    return findPlain(interpreter, text, whole, start);
  }
  const matcher = new Matcher(interpreter, text, pattern);
  const isAnchored = pattern.startsWith('^');
  for (let at = start; at <= text.length; at += 1) {
    const end = matcher.match(at, isAnchored ? 1 : 0);
    if (end !== -1) {
      return wantsPosition ? [at + 1, end, ...matcher.ownCaptures] : matcher.captures(at, end);
    }
    if (isAnchored) break;
  }
  return [undefined];
}

/** `string.find` without patterns. The script's CPU budget pays for the worst case: a near match at each position. */
function findPlain(
  interpreter: Interpreter,
  text: ByteString,
  part: ByteString,
  start: number,
): LuaValue[] {
  const at = indexOf(interpreter, text, part, start);
  const searched = (at === -1 ? text.length : at) - start;
  interpreter.meter.spendSteps(
    Math.floor((searched * Math.min(part.length, searchedBytesMax)) / 8),
  );
  return at === -1 ? [undefined] : [at + 1, at + part.length];
}

/** The longest needle passed to the native `indexOf`, whose worst case is O(text length * needle length). */
const searchedBytesMax = 64;

function indexOf(
  { meter }: Interpreter,
  text: ByteString,
  part: ByteString,
  start: number,
): number {
  if (part.length <= searchedBytesMax) return text.indexOf(part, start);
  const head = part.slice(0, searchedBytesMax);
  const last = text.length - part.length;
  for (
    let at = text.indexOf(head, start);
    at !== -1 && at <= last;
    at = text.indexOf(head, at + 1)
  ) {
    meter.surcharge(part.length >> 4);
    if (text.slice(at, at + part.length) === part) return at;
  }
  return -1;
}

/** The estimated memory of a `gmatch` iterator. */
const iteratorBytes = 384;

function iterateMatches(interpreter: Interpreter, check: ArgumentReader, args: LuaValue[]) {
  const [text, pattern] = [check.text(args, 1), check.text(args, 2)];
  const matcher = new Matcher(interpreter, text, patternOf(interpreter, pattern));
  let next = 0;
  interpreter.meter.surchargeBytes(iteratorBytes);
  const iterate = () => {
    for (let at = next; at <= text.length; at += 1) {
      const end = matcher.match(at, 0);
      if (end === -1) continue;
      next = end === at ? end + 1 : end;
      return matcher.captures(at, end);
    }
    next = text.length + 1;
    return [];
  };
  return interpreter.newFunction(iterate, [text, pattern]);
}

type Replacement = (matcher: Matcher, start: number, end: number) => LuaValue;

function replace(interpreter: Interpreter, check: ArgumentReader, args: LuaValue[]): LuaValue[] {
  const text = check.text(args, 1);
  const pattern = patternOf(interpreter, check.text(args, 2));
  const replacement = replacementFrom(interpreter, check, args);
  const countMax = check.optionalInt(args, 4, text.length + 1);
  const isAnchored = pattern.startsWith('^');
  const matcher = new Matcher(interpreter, text, pattern);
  const parts: ByteString[] = [];
  let at = 0;
  let count = 0;
  let length = 0;
  const heldBefore = interpreter.heldBytes;
  const add = (part: ByteString) => {
    length += part.length;
    interpreter.heldBytes += part.length + 8;
    interpreter.meter.spendBytes(part.length + 8);
    if (length > valueBytesMax) throw interpreter.errorAt(null, 'string length overflow');
    parts.push(part);
  };
  while (count < countMax) {
    const end = matcher.match(at, isAnchored ? 1 : 0);
    if (end !== -1) {
      count += 1;
      add(textFor(interpreter, replacement(matcher, at, end), text.slice(at, end)));
    }
    if (end > at) at = end;
    else if (at < text.length) {
      add(text[at] as string);
      at += 1;
    } else break;
    if (isAnchored) break;
  }
  add(copyPart(text, at, text.length));
  interpreter.heldBytes = heldBefore;
  return [parts.join(''), count];
}

/** Converts a `gsub` replacement value to a string. nil or false keeps the matched text. */
function textFor(interpreter: Interpreter, value: LuaValue, matched: ByteString): ByteString {
  if (!isTrue(value)) return matched;
  const text = toText(interpreter.meter, value);
  if (text !== undefined) return text;
  throw interpreter.errorInCall(`invalid replacement value (a ${luaTypeOf(value)})`);
}

function replacementFrom(
  interpreter: Interpreter,
  check: ArgumentReader,
  args: LuaValue[],
): Replacement {
  const [, , value] = args;
  if (isFunction(value)) {
    return (matcher, start, end) => interpreter.call(value, matcher.captures(start, end))[0];
  }
  if (value instanceof Table) {
    return (matcher, start, end) =>
      getIndex(interpreter, value, matcher.capture(0, start, end), null);
  }
  const template = toText(interpreter.meter, value);
  if (template === undefined) throw check.error(3, 'string/function/table expected');
  interpreter.meter.surcharge(template.length >> 6);
  if (!template.includes('%')) return () => template;
  return (matcher, start, end) => fillIn(interpreter, template, matcher, start, end);
}

/** Expands `%0` to `%9` in a replacement template with the match and its captures. */
function fillIn(
  { meter }: Interpreter,
  template: ByteString,
  matcher: Matcher,
  start: number,
  end: number,
): ByteString {
  meter.spendSteps(template.length * templateSteps);
  // V8 concatenates lazily, so `+=` copies nothing before the caller has charged for the full length.
  let filled = '';
  let at = 0;
  for (let percent = template.indexOf('%'); percent !== -1; percent = template.indexOf('%', at)) {
    const char = template[percent + 1] ?? '\0';
    let part = char;
    if (char === '0') part = matcher.text.slice(start, end);
    else if (char >= '1' && char <= '9')
      part = String(matcher.capture(Number(char) - 1, start, end));
    meter.checkLength(filled.length + percent - at + part.length);
    filled += template.slice(at, percent) + part;
    at = percent + 2;
  }
  meter.checkLength(filled.length + template.length - at);
  return filled + template.slice(at);
}
