/**
 * Makes strings in ways that keep clear of the host's limits: none grows beyond a counted length, none is taken apart
 * all at once, and a short one never keeps a long one in memory.
 */

import type { ByteString } from '../base/index.js';
import type { Meter } from './meter.js';

/** Gathers the parts of a string. The caller counts their steps and memory. */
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

/** V8 copies shorter parts of a string, and lets longer ones point into it. */
const sharedBytesMin = 13;

/** Returns a string that points into no other, because the count of memory knows only its length. */
export function ownCopy(text: ByteString): ByteString {
  return text.length < sharedBytesMin ? text : ` ${text}`.slice(1);
}

export function copyPart(text: ByteString, start: number, end: number): ByteString {
  const part = text.slice(start, end);
  return part.length < text.length ? ownCopy(part) : text;
}

/** `split` and `replace` need some dozen bytes for each char that they find, so they get no more at once. */
const pieceBytesMax = 16 * 1024;

/** Returns a text in pieces, each as `convert` makes it. */
export function convertPieces(
  text: ByteString,
  convert: (piece: ByteString) => ByteString,
): ByteString[] {
  const pieces: ByteString[] = [];
  for (let at = 0; at < text.length; at += pieceBytesMax)
    pieces.push(convert(text.slice(at, at + pieceBytesMax)));
  return pieces;
}

/** Returns the text of `length` chars whose codes `codeAt` gives, from the first to the last. */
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

/** The arguments of a call take the host's stack. */
const argumentsMax = 1024;
