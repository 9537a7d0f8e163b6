/**
 * Checks that bytes are a valid reply within the limits, before reply-reader.ts reads it. Of RESP3 it
 * knows all types but attributes and bulk errors, which Redis does not send.
 */

import { valueBytesMax } from '../../core/base/index.ts';
import { HeaderReader, negative } from './header.ts';
import { findLineBreak, incomplete, invalid, lineBreakEnd } from './lines.ts';
import { replyBytesMax } from './reply-limits.ts';

/** The deepest nesting accepted. It exceeds the deepest reply that a script inside a transaction can return. */
const nestingMax = 256;

const plus = 43;
const minus = 45;
const colon = 58;
const dollar = 36;
const star = 42;
const tilde = 126;
const percent = 37;
const comma = 44;
const underscore = 95;
const greater = 62;
const equals = 61;
const lineTypes = [plus, minus, comma, underscore, '#'.charCodeAt(0), '('.charCodeAt(0)];

/** Returns how many RESP values make up one element of this type: 2 for a map, 1 for an array, set or push, or else 0. */
function itemsOf(type: number | undefined): number {
  if (type === percent) return 2;
  return type === star || type === tilde || type === greater ? 1 : 0;
}

function isLine(type: number | undefined): boolean {
  return lineTypes.includes(type as number);
}

/**
 * Finds the end of a reply and checks it on the way. When a reply arrives in pieces the scanner
 * remembers how far it has come, so that no byte is checked twice.
 */
export class ReplyScanner {
  readonly #header = new HeaderReader();
  /** How many bytes of the current reply have been checked. */
  #scanned = 0;
  /** The number of items that each open array still lacks, the innermost array last. */
  readonly #itemsLeft: number[] = [];

  /**
   * Returns the end offset of the RESP reply at `start`, or the negative code `incomplete` or `invalid`. After
   * `incomplete`, the next call must be given the same reply with more bytes.
   */
  scan(bytes: Buffer, start: number): number {
    let at = start + this.#scanned;
    do {
      const itemCount = itemsOf(bytes[at]);
      const end = itemCount > 0 ? this.#open(bytes, at, itemCount) : this.#scanItem(bytes, at);
      if (end < 0) {
        this.#scanned = at - start;
        return end === incomplete && bytes.length - start <= replyBytesMax ? incomplete : invalid;
      }
      at = end;
    } while (this.#itemsLeft.length > 0);
    this.#scanned = 0;
    return at;
  }

  /** Returns the end of the header of an array, a set or a map, where its items begin. */
  #open(bytes: Buffer, at: number, itemCount: number): number {
    const count = this.#header.read(bytes, at);
    if (count < 0 && count !== negative) return count;
    if (count > 0) this.#itemsLeft.push(count * itemCount);
    else this.#closeItem();
    return this.#itemsLeft.length > nestingMax ? invalid : this.#header.end;
  }

  #scanItem(bytes: Buffer, at: number): number {
    const end = this.#itemEnd(bytes, at);
    if (end >= 0) this.#closeItem();
    return end;
  }

  #itemEnd(bytes: Buffer, at: number): number {
    if (at === bytes.length) return incomplete;
    const type = bytes[at];
    if (isLine(type)) {
      const lineBreak = findLineBreak(bytes, at);
      return lineBreak < 0 ? lineBreak : lineBreak + 2;
    }
    if (type !== colon && type !== dollar && type !== equals) return invalid;
    const number = this.#header.read(bytes, at);
    if (number < 0 && number !== negative) return number;
    if (type === colon || number === negative) return this.#header.end;
    return number > valueBytesMax ? invalid : lineBreakEnd(bytes, this.#header.end + number);
  }

  /** Counts a finished RESP value toward its enclosing array, and closes each nested array that is now complete. */
  #closeItem(): void {
    for (let depth = this.#itemsLeft.length - 1; depth >= 0; depth -= 1) {
      const left = (this.#itemsLeft[depth] as number) - 1;
      this.#itemsLeft[depth] = left;
      if (left > 0) return;
      this.#itemsLeft.pop();
    }
  }
}
