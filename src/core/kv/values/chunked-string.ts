/**
 * A long string of which single bits or bytes are changed. A string of JavaScript would be copied with each
 * change; here only the chunk is. All other commands see the same string through `textOf`.
 */

import type { ByteString } from '../../base/index.js';
import { copiedSlice } from '../encoding/detached-slice.js';
import { combine, digestOfAll } from '../hashing/digest.js';
import { Collection } from './collection.js';
import { Sequence } from './sequence.js';

const chunkBytes = 4096;
/** The estimated memory of a chunk beyond its bytes. */
const chunkOverheadBytes = 32;
/** All chunks without a bit are this one, so that a high offset takes little memory. */
const zeros = '\0'.repeat(chunkBytes);

export class ChunkedString extends Collection {
  readonly type = 'string';
  readonly encoding = 'raw';
  #chunks = new Sequence<ByteString>();
  /** The number of bytes. */
  #size = 0;
  /** All chunks but the first, as `concatenate` makes them, until the next change. */
  #rest: ByteString | null = null;

  get size(): number {
    return this.#size;
  }

  /**
   * V8 copies the bytes when they are first read, into the string that is returned here. That one is not kept, because
   * the memory of a string with few bits is counted as far less than its size.
   */
  get text(): ByteString {
    this.#rest ??= concatenate(this.#chunks.slice(1));
    return (this.#chunks.at(0) ?? '') + this.#rest;
  }

  /** Returns some bytes from a position on; fewer at the end. */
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

  /** Writes bytes at a position, up to which the string grows by zeros. */
  write(position: number, bytes: ByteString): void {
    this.#grow(position + bytes.length);
    this.#rest = null;
    for (let written = 0; written < bytes.length; ) {
      const number = Math.floor((position + written) / chunkBytes);
      const at = position + written - number * chunkBytes;
      // A view would keep all of `bytes`, of which the chunks without a bit count as next to nothing.
      const part = copiedSlice(bytes, written, Math.min(bytes.length, written + chunkBytes - at));
      const before = this.#chunks.at(number) ?? '';
      this.#replace(number, before, before.slice(0, at) + part + before.slice(at + part.length));
      written += part.length;
    }
  }

  /** A chunk without a bit is abbreviated as empty, or a short command could fill the disk with zeros. */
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

/** Unlike `join`, this copies no byte. */
function concatenate(chunks: readonly ByteString[]): ByteString {
  return chunks.reduce((text, chunk) => text + chunk, '');
}

function bytesOf(chunk: ByteString): number {
  return chunkOverheadBytes + (chunk === zeros ? 0 : chunk.length);
}

function digestOfChunk(number: number, chunk: ByteString): number {
  return chunk === zeros ? 0 : combine(number, digestOfAll(chunk));
}

/** Returns the string that a value is. Undefined when it is none, or there is no value. */
export function textOf(value: ByteString | Collection | undefined): ByteString | undefined {
  if (value instanceof ChunkedString) return value.text;
  return typeof value === 'string' ? value : undefined;
}

/** Returns the length of the string that a value is, and 0 for any other. */
export function textLengthOf(value: ByteString | Collection | undefined): number {
  if (value instanceof ChunkedString) return value.size;
  return typeof value === 'string' ? value.length : 0;
}

/** A longer string is kept in chunks once one of its bits has changed. */
export const wholeBytesMax = 16 * 1024;
