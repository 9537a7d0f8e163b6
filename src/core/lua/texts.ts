/**
 * String helpers that stay within V8's limits: they check lengths before building, process long strings in pieces, and
 * copy substrings so that a short string never retains a long one.
 */

import type { ByteString } from '../base/index.ts';
import type { Meter } from './meter.ts';

/** Builds a string within the length limit. The caller must count it against the script's CPU and memory budgets. */
export class TextBuilder {
  length = 0;
  readonly #meter: Meter;
  readonly #parts: ByteString[] = [];

  constructor(meter: Meter) {
    this.#meter = meter;
  }

  /** @throws {ScriptLimitError} when the string becomes too long */
  add(part: ByteString): void {
    this.length += part.length;
    this.#meter.checkLength(this.length);
    this.#parts.push(part);
  }

  join(): ByteString {
    return this.#parts.join('');
  }
}

/** V8 represents substrings of this length or more as slices that retain the parent string. */
const sharedBytesMin = 13;

/** Copies a substring so that V8 can free its parent string, which a script's memory limit no longer counts. */
export function ownCopy(text: ByteString): ByteString {
  return text.length < sharedBytesMin ? text : ` ${text}`.slice(1);
}

export function copyPart(text: ByteString, start: number, end: number): ByteString {
  const part = text.slice(start, end);
  return part.length < text.length ? ownCopy(part) : text;
}

/** The longest string passed to `split` or `replace` at once, because they allocate dozens of bytes per match. */
const pieceBytesMax = 16 * 1024;

/** Splits `text` into pieces of bounded size and maps each through `convert`. */
export function convertPieces(
  text: ByteString,
  convert: (piece: ByteString) => ByteString,
): ByteString[] {
  const pieces: ByteString[] = [];
  for (let at = 0; at < text.length; at += pieceBytesMax)
    pieces.push(convert(text.slice(at, at + pieceBytesMax)));
  return pieces;
}

/** Builds a string of `length` characters, calling `codeAt` for each index in ascending order. */
export function textOfCodes(length: number, codeAt: (at: number) => number): ByteString {
  const pieces: ByteString[] = [];
  for (let start = 0; start < length; start += argumentsMax) {
    const codes = new Array<number>(Math.min(argumentsMax, length - start));
    for (let at = 0; at < codes.length; at += 1) codes[at] = codeAt(start + at);
    pieces.push(String.fromCharCode(...codes));
  }
  return pieces.length === 1 ? (pieces[0] as ByteString) : pieces.join('');
}

export function reversed(text: ByteString): ByteString {
  return textOfCodes(text.length, (at) => text.charCodeAt(text.length - 1 - at));
}

/** The most arguments spread into one call, because they occupy the JS stack. */
const argumentsMax = 1024;
