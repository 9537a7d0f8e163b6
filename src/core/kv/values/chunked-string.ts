/**
 * A long string stored in chunks, so that changing a part of it copies one chunk instead of the whole string. A string
 * that is only set and read as a whole stays a plain string. The functions at the end read either form.
 */

import type { ByteString } from '../../base/index.ts';
import { copiedSlice } from '../encoding/detached-slice.ts';
import { zeroBlock } from '../encoding/shared-zeros.ts';
import { changedSum, combine, digestOfSum, sumOfWords } from '../hashing/digest.ts';
import { Collection } from './collection.ts';
import { Sequence } from './sequence.ts';

/** A string longer than this is converted to a ChunkedString when a command changes a part of it. */
export const wholeBytesMax = 16 * 1024;

export const chunkBytes = zeroBlock.length;
/** The estimated memory overhead per chunk. */
const chunkOverheadBytes = 32;
/** After a longer write, hashing the whole chunk is faster than hashing the difference. */
const rehashedBytesMax = 256;

interface Chunk {
  readonly text: ByteString;
  /** The `sumOfWords` of the text. With it, a write need not hash the bytes that it leaves alone. */
  readonly sum: number;
}

/** All all-zero chunks are this one, so that a write at a high offset takes little memory. */
const zeroChunk: Chunk = { text: zeroBlock, sum: 0 };
const noChunk: Chunk = { text: '', sum: 0 };

export class ChunkedString extends Collection {
  readonly type = 'string';
  readonly encoding = 'raw';
  #chunks = new Sequence<Chunk>();
  #size = 0;
  /** Caches `chunkTexts`, and the concatenation of all chunks but the first, until the next write. */
  #texts: readonly ByteString[] | null = null;
  #rest: ByteString | null = null;

  static of(pieces: Iterable<ByteString>): ChunkedString {
    const chunked = new ChunkedString();
    for (const piece of pieces) chunked.write(chunked.size, piece);
    return chunked;
  }

  get size(): number {
    return this.#size;
  }

  /**
   * The whole string, as a rope that V8 flattens on first read. The result is not cached, because a sparse bitmap is
   * accounted for as far less memory than the flat copy would take.
   */
  get text(): ByteString {
    // Unlike `join`, `+` copies no bytes.
    this.#rest ??= this.chunkTexts.slice(1).reduce((rest, text) => rest + text, '');
    return this.chunkText(0) + this.#rest;
  }

  get chunkTexts(): readonly ByteString[] {
    this.#texts ??= this.#chunks.slice().map(({ text }) => text);
    return this.#texts;
  }

  chunkText(number: number): ByteString {
    return (this.#chunks.at(number) ?? noChunk).text;
  }

  /** Writes bytes at a position, padding the string with zeros if it is too short. */
  write(position: number, bytes: ByteString): void {
    this.#grow(position);
    this.#texts = null;
    this.#rest = null;
    // Even a write of no bytes counts for WATCH and keyspace events.
    if (bytes === '') this.changed(0, 0);
    for (let written = 0; written < bytes.length;) {
      const number = Math.floor((position + written) / chunkBytes);
      const at = position + written - number * chunkBytes;
      const part = bytes.slice(written, written + chunkBytes - at);
      const before = this.#chunks.at(number) ?? noChunk;
      this.#replace(number, before, overwritten(before, at, part));
      written += part.length;
    }
  }

  /**
   * Yields the chunks for a snapshot. `mayAbbreviate` writes all-zero chunks as empty strings. Otherwise a SETBIT at a
   * high offset could fill the disk.
   */
  *save(mayAbbreviate = false): Generator<readonly ByteString[], undefined> {
    for (const part of this.#chunks.parts())
      yield part.map((chunk) => (mayAbbreviate && chunk === zeroChunk ? '' : chunk.text));
  }

  load(chunks: readonly ByteString[]): boolean {
    for (const chunk of chunks) {
      if (this.#size % chunkBytes !== 0 || chunk.length > chunkBytes) return false;
      if (chunk === '') this.#grow(this.#size + chunkBytes);
      else this.write(this.#size, chunk);
    }
    return true;
  }

  protected copy(): this {
    const copy = new ChunkedString();
    copy.#chunks = this.#chunks.fork();
    copy.#size = this.#size;
    copy.#texts = this.#texts;
    copy.#rest = this.#rest;
    return copy as this;
  }

  #grow(size: number): void {
    while (this.#size < size) {
      const number = Math.floor(this.#size / chunkBytes);
      const length = Math.min(chunkBytes, size - number * chunkBytes);
      const before = this.#size % chunkBytes === 0 ? noChunk : (this.#chunks.at(number) as Chunk);
      const { text } = before;
      const padding = zeroBlock.slice(text.length, length);
      this.#replace(number, before, overwritten(before, text.length, padding));
    }
  }

  #replace(number: number, before: Chunk, chunk: Chunk): void {
    this.changed(bytesOf(chunk), digestOfChunk(number, chunk));
    this.#size += chunk.text.length - before.text.length;
    if (before === noChunk) {
      this.#chunks.insert(number, chunk);
    } else {
      this.changed(-bytesOf(before), -digestOfChunk(number, before));
      this.#chunks.replace(number, chunk);
    }
  }
}

/** Returns a chunk with `part` written at `at`, which is not past its end. */
function overwritten(before: Chunk, at: number, part: ByteString): Chunk {
  if (part === zeroBlock) return zeroChunk;
  const end = at + part.length;
  const text = spliced(before.text, at, part);
  const sum =
    part.length > rehashedBytesMax
      ? sumOfWords(text)
      : changedSum(before.sum, before.text, text, at, end);
  return sum === 0 && text === zeroBlock ? zeroChunk : { text, sum };
}

/**
 * Returns a copy of `text` with `part` written at `at`, which is not past its end. A rope or a slice would keep alive
 * the strings that it is made of, which do not count toward the memory limit.
 */
export function spliced(text: ByteString, at: number, part: ByteString): ByteString {
  if (at === 0 && part.length >= text.length) return copiedSlice(part, 0, part.length);
  return [text.slice(0, at), part, text.slice(at + part.length)].join('');
}

function bytesOf(chunk: Chunk): number {
  return chunkOverheadBytes + (chunk === zeroChunk ? 0 : chunk.text.length);
}

function digestOfChunk(number: number, chunk: Chunk): number {
  return chunk === zeroChunk ? 0 : combine(number, digestOfSum(chunk.sum, chunk.text.length));
}

export type StringValue = ByteString | ChunkedString;

export function textOf(value: ByteString | Collection | undefined): ByteString | undefined {
  if (value instanceof ChunkedString) return value.text;
  return typeof value === 'string' ? value : undefined;
}

/** Returns the length of a plain or chunked string, or 0 for anything else. */
export function textLengthOf(value: ByteString | Collection | undefined): number {
  if (value instanceof ChunkedString) return value.size;
  return typeof value === 'string' ? value.length : 0;
}

/** Returns the bytes in [from, to) without copying them, but stops at the end of a chunk or of the string. */
export function pieceOf(value: StringValue, from: number, to: number): ByteString {
  const number = Math.floor(from / chunkBytes);
  const start = number * chunkBytes;
  return typeof value === 'string'
    ? value.slice(from, Math.min(to, start + chunkBytes))
    : value.chunkText(number).slice(from - start, to - start);
}

/** Returns the bytes in [from, to) that exist. The result keeps no other bytes alive, because it may be stored. */
export function sliceOfText(value: StringValue, from: number, to: number): ByteString {
  const length = textLengthOf(value);
  const end = Math.min(to, length);
  if (from === 0 && end === length) return textOf(value) as ByteString;
  if (typeof value === 'string') return from < end ? copiedSlice(value, from, end) : '';
  let text = '';
  while (from + text.length < end) {
    const piece = pieceOf(value, from + text.length, end);
    text += piece.length < chunkBytes ? copiedSlice(piece, 0, piece.length) : piece;
  }
  return text;
}
