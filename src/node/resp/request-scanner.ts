/**
 * Finds where each RESP command ends and enforces the size limits, so that the redis-parser package sees only complete,
 * valid commands. Inline (plain text) commands are handled elsewhere.
 *
 * There is no faster path for short commands, because that would be a second parser to maintain.
 */

import { commandBytesMax } from '../../core/base/index.ts';
import { HeaderReader, negative } from './header.ts';
import { incomplete, invalid, lineBreakEnd, tooLong } from './lines.ts';
import * as errors from './protocol-errors.ts';
import { type RequestLimits, requestLimits } from './request-limits.ts';

const dollar = 36;

/**
 * Finds the end of a command, and checks that it is a flat array of bulk strings. When a command
 * arrives in pieces the scanner remembers how far it has come, so that no byte is checked twice.
 */
export class RequestScanner {
  limits: RequestLimits;
  /** The error reply for the last scan that returned `invalid`. */
  error = '';
  readonly #header = new HeaderReader();
  /** How many bytes of the current command have been checked. */
  #scanned = 0;
  #argumentsLeft = 0;
  #argumentBytes = 0;

  constructor(limits: RequestLimits) {
    this.limits = limits;
  }

  /**
   * Returns the end offset of the RESP command that begins at `start`, or the code `incomplete` or `invalid`. After
   * either code, the next call resumes this scan, so it must get the same command, with more bytes or other limits.
   */
  scan(bytes: Buffer, start: number): number {
    let at = start + this.#scanned;
    if (this.#scanned === 0) {
      const count = this.#readCount(bytes, start);
      if (count < 0) return count;
      this.#argumentsLeft = count;
      this.#argumentBytes = 0;
      at = this.#header.end;
    }
    for (; this.#argumentsLeft > 0; this.#argumentsLeft -= 1) {
      const end = this.#readArgument(bytes, at);
      if (end < 0) {
        this.#scanned = at - start;
        return end;
      }
      at = end;
    }
    this.#scanned = 0;
    return at;
  }

  /** The offset after the header that `takeOver` or `readLength` has read last. */
  get headerEnd(): number {
    return this.#header.end;
  }

  /** Abandons the scan of an incomplete command, which the caller reads itself. Returns its number of arguments. */
  takeOver(bytes: Buffer, start: number): number {
    this.#scanned = 0;
    return this.#readCount(bytes, start);
  }

  /** Returns the number of arguments. A negative count is treated as zero, as in Redis. */
  #readCount(bytes: Buffer, at: number): number {
    const count = this.#header.read(bytes, at);
    if (count === incomplete) return incomplete;
    if (count === negative) return 0;
    if (count === tooLong) return this.#fail(errors.countLineTooLong);
    if (count < 0 || count > requestLimits.argumentCountMax) return this.#fail(errors.badCount);
    if (count > this.limits.argumentCountMax) return this.#fail(errors.unauthenticatedCount);
    return count;
  }

  /** Returns the end of the argument at `at`, or `incomplete` or `invalid`. */
  #readArgument(bytes: Buffer, at: number): number {
    const length = this.readLength(bytes, at, this.#argumentBytes);
    if (length < 0) return length;
    const end = this.readLineBreak(bytes, this.#header.end + length);
    if (end >= 0) this.#argumentBytes += length;
    return end;
  }

  /** Returns the length of the argument at `at`, or `incomplete` or `invalid`. Those before it have `earlierBytes`. */
  readLength(bytes: Buffer, at: number, earlierBytes: number): number {
    if (at === bytes.length) return incomplete;
    const type = bytes[at] as number;
    if (type !== dollar) return this.#fail(errors.expectedBulk(type));
    const length = this.#header.read(bytes, at);
    if (length === incomplete) return incomplete;
    if (length === tooLong) return this.#fail(errors.lengthLineTooLong);
    if (length < 0 || length > requestLimits.argumentBytesMax) return this.#fail(errors.badLength);
    if (length > this.limits.argumentBytesMax) return this.#fail(errors.unauthenticatedLength);
    return earlierBytes + length > commandBytesMax ? this.#fail(errors.commandTooLong) : length;
  }

  /** Returns the offset after the CR LF that must end an argument at `at`, or `incomplete` or `invalid`. */
  readLineBreak(bytes: Buffer, at: number): number {
    const end = lineBreakEnd(bytes, at);
    return end === invalid ? this.#fail(errors.missingBulkCrlf) : end;
  }

  #fail(error: string): number {
    this.error = error;
    return invalid;
  }
}
