/**
 * A long string stored in chunks, for the bitmap commands. Changing a bit copies one chunk instead of the whole string.
 * All other commands read it as an ordinary string through `textOf`.
 */

import type { ByteString } from '../../base/index.ts';
import { copiedSlice } from '../encoding/detached-slice.ts';
import { combine, digestOfAll } from '../hashing/digest.ts';
import { Collection } from './collection.ts';
import { Sequence } from './sequence.ts';

const chunkBytes = 4096;
/** The estimated memory overhead per chunk. */
const chunkOverheadBytes = 32;
/** All all-zero chunks share this string, so that setting a bit at a high offset takes little memory. */
const zeros = '\0'.repeat(chunkBytes);

export class ChunkedString extends Collection {
  readonly type = 'string';
  readonly encoding = 'raw';
  #chunks = new Sequence<ByteString>();
  #size = 0;
  /** Caches the concatenation of all chunks but the first, until the next write. */
  #rest: ByteString | null = null;

  get size(): number {
    return this.#size;
  }

  /**
   * The whole string, as a rope that V8 flattens on first read. The result is not cached, because a sparse bitmap is
   * accounted for as far less memory than the flat copy would take.
   */
  get text(): ByteString {
    this.#rest ??= concatenate(this.#chunks.slice(1));
    return (this.#chunks.at(0) ?? '') + this.#rest;
  }

  /** Returns `count` bytes starting at `position`, or fewer if the string ends first. */
  read(position: number, count: number): ByteString {
    const first = Math.floor(position / chunkBytes);
    const end = position + count;
    const chunks = this.#chunks.slice(first, Math.ceil(end / chunkBytes));
    return concatenate(
      chunks.map((chunk, at) => {
        const start = (first + at) * chunkBytes;
        return chunk.slice(Math.max(0, position - start), end - start);
      }),
    );
  }

  /** Writes bytes at a position, padding the string with zeros if it is too short. */
  write(position: number, bytes: ByteString): void {
    this.#grow(position + bytes.length);
    this.#rest = null;
    for (let written = 0; written < bytes.length;) {
      const number = Math.floor((position + written) / chunkBytes);
      const at = position + written - number * chunkBytes;
      // Copy instead of slicing. A V8 slice would keep all of `bytes` alive, including all-zero chunks, which do not
      // count toward the memory limit.
      const part = copiedSlice(bytes, written, Math.min(bytes.length, written + chunkBytes - at));
      const before = this.#chunks.at(number) ?? '';
      this.#replace(number, before, before.slice(0, at) + part + before.slice(at + part.length));
      written += part.length;
    }
  }

  /**
   * Yields the chunks for a snapshot. `mayAbbreviate` writes all-zero chunks as empty strings. Otherwise a SETBIT at a
   * high offset could fill the disk.
   */
  *save(mayAbbreviate = false): Generator<readonly ByteString[], undefined> {
    for (const part of this.#chunks.parts())
      yield mayAbbreviate ? part.map((chunk) => (chunk === zeros ? '' : chunk)) : part;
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
    copy.#rest = this.#rest;
    return copy as this;
  }

  #grow(size: number): void {
    while (this.#size < size) {
      const number = Math.floor(this.#size / chunkBytes);
      const length = Math.min(chunkBytes, size - number * chunkBytes);
      const before = this.#chunks.at(number) ?? '';
      this.#replace(number, before, before + zeros.slice(before.length, length));
      this.#size = number * chunkBytes + length;
    }
  }

  #replace(number: number, before: ByteString, chunk: ByteString): void {
    const stored = chunk === zeros ? zeros : chunk;
    this.changed(bytesOf(stored), digestOfChunk(number, stored));
    if (before !== '') this.changed(-bytesOf(before), -digestOfChunk(number, before));
    if (before === '') this.#chunks.insert(number, stored);
    else this.#chunks.replace(number, stored);
  }
}

/** Concatenates with `+`, which builds a rope and, unlike `join`, copies no bytes. */
function concatenate(chunks: readonly ByteString[]): ByteString {
  return chunks.reduce((text, chunk) => text + chunk, '');
}

function bytesOf(chunk: ByteString): number {
  return chunkOverheadBytes + (chunk === zeros ? 0 : chunk.length);
}

function digestOfChunk(number: number, chunk: ByteString): number {
  return chunk === zeros ? 0 : combine(number, digestOfAll(chunk));
}

export function textOf(value: ByteString | Collection | undefined): ByteString | undefined {
  if (value instanceof ChunkedString) return value.text;
  return typeof value === 'string' ? value : undefined;
}

/** Returns the length of a plain or chunked string, or 0 for anything else. */
export function textLengthOf(value: ByteString | Collection | undefined): number {
  if (value instanceof ChunkedString) return value.size;
  return typeof value === 'string' ? value.length : 0;
}

/** A string longer than this is converted to a ChunkedString when a bitmap command writes to it. */
export const wholeBytesMax = 16 * 1024;
