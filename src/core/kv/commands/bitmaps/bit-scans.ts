/** Counts, finds and combines the bits of strings. It reads one chunk at a time, and works on words of 32 bits. */

import {
  type ByteArray,
  type ByteString,
  copyInto,
  newByteArray,
  sliceOf,
  unreachable,
} from '../../../base/index.ts';
import { zeroBlock } from '../../encoding/shared-zeros.ts';
import {
  chunkBytes,
  pieceOf,
  type StringValue,
  textLengthOf,
} from '../../values/chunked-string.ts';

/** The bits from `from` up to but not including `to`. */
export interface BitRange {
  readonly from: number;
  readonly to: number;
}

const wordBytes = 4;
const onesBlock = '\xff'.repeat(chunkBytes);

/** A buffer for the bytes of one chunk. */
class Block {
  readonly bytes: ByteArray = newByteArray(chunkBytes);
  readonly words = new Int32Array(this.bytes.buffer, this.bytes.byteOffset, chunkBytes / wordBytes);

  /** Loads `piece`, and pads it with `filler` to at least `length` bytes. Returns the number of words. */
  load(piece: ByteString, length: number, filler: number): number {
    const count = Math.ceil(length / wordBytes);
    copyInto(this.bytes, 0, piece);
    if (piece.length < count * wordBytes) this.bytes.fill(filler, piece.length, count * wordBytes);
    return count;
  }

  /** Loads the `piece` that starts at byte `at`, with the bits of `filler` outside the range. */
  loadWithin(piece: ByteString, at: number, { from, to }: BitRange, filler: number): number {
    const count = this.load(piece, piece.length, filler);
    if (from > 8 * at) this.#keepBits(0, 0xff >> (from & 7), filler);
    if (to < 8 * (at + piece.length)) this.#keepBits(piece.length - 1, 0xff00 >> (to & 7), filler);
    return count;
  }

  #keepBits(at: number, mask: number, filler: number): void {
    this.bytes[at] = ((this.bytes[at] as number) & mask) | (filler & ~mask);
  }
}

const block = new Block();
const operand = new Block();

export function countBits(value: StringValue, range: BitRange): number {
  let count = 0;
  const end = Math.ceil(range.to / 8);
  for (let at = range.from >> 3; range.from < range.to && at < end;) {
    const piece = pieceOf(value, at, end);
    if (piece !== zeroBlock) count += bitsIn(block.words, block.loadWithin(piece, at, range, 0));
    at += piece.length;
  }
  return count;
}

/** Adds up the bits of each word in parallel: in pairs, in fours, and then in bytes. */
function bitsIn(words: Int32Array, wordCount: number): number {
  let count = 0;
  for (let at = 0; at < wordCount; at += 1) {
    const word = words[at] as number;
    const pairs = (word - ((word >>> 1) & 0x55555555)) | 0;
    const fours = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
    count += Math.imul((fours + (fours >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
  }
  return count;
}

/** Returns the position of the first bit in the range that equals `wanted`, or null if there is none. */
export function findBit(value: StringValue, wanted: number, range: BitRange): number | null {
  const [skipped, filler] = wanted === 1 ? [zeroBlock, 0] : [onesBlock, 0xff];
  const end = Math.ceil(range.to / 8);
  for (let at = range.from >> 3; range.from < range.to && at < end;) {
    const piece = pieceOf(value, at, end);
    const wordCount = piece === skipped ? 0 : block.loadWithin(piece, at, range, filler);
    const word = firstOtherThan(wanted - 1, block.words, wordCount);
    if (word < wordCount) {
      const byte = firstOtherThan(filler, block.bytes, chunkBytes, word * wordBytes);
      return 8 * (at + byte) + Math.clz32((block.bytes[byte] as number) ^ filler) - 24;
    }
    at += piece.length;
  }
  return null;
}

function firstOtherThan(usual: number, items: ArrayLike<number>, count: number, from = 0): number {
  let at = from;
  while (at < count && items[at] === usual) at += 1;
  return at;
}

export type BitOperation = 'and' | 'or' | 'xor' | 'not';

/** Yields the result of BITOP chunk by chunk. Shorter sources count as padded with zeros. */
export function* combinedChunks(
  operation: BitOperation,
  [first = '', ...others]: readonly StringValue[],
): Generator<ByteString, undefined> {
  const size = others.reduce(
    (max, value) => Math.max(max, textLengthOf(value)),
    textLengthOf(first),
  );
  for (let at = 0; at < size; at += chunkBytes) {
    const length = Math.min(chunkBytes, size - at);
    const wordCount = block.load(pieceOf(first, at, size), length, 0);
    if (operation === 'not') applyTo(block.words, operation, block.words, wordCount);
    for (const other of others) {
      operand.load(pieceOf(other, at, size), length, 0);
      applyTo(block.words, operation, operand.words, wordCount);
    }
    yield sliceOf(block.bytes, 0, length);
  }
}

/** Each operation has its own loop, because a call for each word would take several times as long. */
function applyTo(words: Int32Array, operation: BitOperation, other: Int32Array, count: number) {
  if (operation === 'and')
    for (let at = 0; at < count; at += 1) words[at] = (words[at] as number) & (other[at] as number);
  else if (operation === 'or')
    for (let at = 0; at < count; at += 1) words[at] = (words[at] as number) | (other[at] as number);
  else if (operation === 'xor')
    for (let at = 0; at < count; at += 1) words[at] = (words[at] as number) ^ (other[at] as number);
  else if (operation === 'not')
    for (let at = 0; at < count; at += 1) words[at] = ~(other[at] as number);
  else unreachable(operation);
}
