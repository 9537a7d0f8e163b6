/**
 * Decodes a large command while it arrives. Buffering it whole would copy all of it several times, each time in one
 * stretch. Other commands are parsed at once, in parse-commands.ts.
 */

import type { ByteString } from '../../core/base/index.ts';
import { incomplete, invalid } from './lines.ts';
import type { RequestScanner } from './request-scanner.ts';

/**
 * How much of an incomplete command is buffered before it is decoded. Strings of this size get pages of their own,
 * which V8's garbage collector does not copy.
 */
export const bufferedBytesMax = 256 * 1024;
/** The memory of a string's header and of its place in an array. */
const wordOverheadBytes = 32;

export class LargeRequest {
  /** The complete arguments. One that spans several pieces is a rope, which V8 flattens on its first read. */
  readonly words: ByteString[] = [];
  /** True when the latest `read` stopped at an error, which the scanner describes. */
  isInvalid = false;
  readonly #scanner: RequestScanner;
  readonly #wordCount: number;
  #bytes = 0;
  #word: ByteString = '';
  /** How many bytes the current argument lacks. Null until its header is read. */
  #missingBytes: number | null = null;

  constructor(scanner: RequestScanner, wordCount: number) {
    this.#scanner = scanner;
    this.#wordCount = wordCount;
  }

  /** The memory that the decoded arguments take. */
  get heldBytes(): number {
    return this.#bytes + wordOverheadBytes * this.words.length;
  }

  get isComplete(): boolean {
    return this.words.length === this.#wordCount;
  }

  /** Decodes from `start` on. Returns the offset of the first byte that must be passed again or is not its own. */
  read(bytes: Buffer, start: number): number {
    let at = start;
    let next = at;
    while (!this.isComplete) {
      const missingBytes = this.#missingBytes;
      next =
        missingBytes === null
          ? this.#readHeader(bytes, at)
          : this.#readWord(bytes, at, missingBytes);
      if (next < 0) break;
      at = next;
    }
    this.isInvalid = next === invalid;
    return at;
  }

  #readHeader(bytes: Buffer, at: number): number {
    const length = this.#scanner.readLength(bytes, at, this.#bytes);
    if (length < 0) return length;
    this.#missingBytes = length;
    return this.#scanner.headerEnd;
  }

  /** Takes the rest of an argument or a piece of it. Small pieces wait, because each costs more than its bytes. */
  #readWord(bytes: Buffer, at: number, missingBytes: number): number {
    const end = this.#scanner.readLineBreak(bytes, at + missingBytes);
    if (end === invalid) return invalid;
    const length = Math.min(missingBytes, bytes.length - at);
    if (end === incomplete && length < bufferedBytesMax) return incomplete;
    this.#word += bytes.toString('latin1', at, at + length);
    this.#bytes += length;
    this.#missingBytes = missingBytes - length;
    if (end === incomplete) return at + length;
    this.words.push(this.#word);
    this.#word = '';
    this.#missingBytes = null;
    return end;
  }
}
