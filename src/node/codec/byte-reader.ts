/**
 * Reads the binary form that byte-writer.ts writes. Bytes from a disk or a network may be anything,
 * so every read checks for the end of the bytes.
 */

import { type ByteString, decodeNumber, LetoError } from '../../core/base/index.ts';

/**
 * Reads values in the order in which they were written.
 * @throws {LetoError} LETO_DATA_DAMAGED from any read, when the bytes end early or are malformed
 */
export class ByteReader {
  readonly #bytes: ByteString;
  #at = 0;

  /** Copies `bytes` if it is a buffer, so the caller may reuse that buffer. */
  constructor(bytes: ByteString | Uint8Array) {
    this.#bytes = typeof bytes === 'string' ? bytes : toByteString(bytes);
  }

  get at(): number {
    return this.#at;
  }

  get isAtEnd(): boolean {
    return this.#at === this.#bytes.length;
  }

  uint8(): number {
    const at = this.#at;
    if (at >= this.#bytes.length) throw endsTooEarly();
    this.#at = at + 1;
    return this.#bytes.charCodeAt(at);
  }

  uint32(): number {
    let value = 0;
    for (let shift = 0; shift < 32; shift += 8) value |= this.uint8() << shift;
    return value >>> 0;
  }

  /** Reads a LEB128 number from 0 to 2^53 - 1. */
  varint(): number {
    const first = this.uint8();
    return first < 0x80 ? first : this.#longVarint(first);
  }

  #longVarint(first: number): number {
    const value = decodeNumber(first, () => this.uint8());
    if (Number.isNaN(value)) throw damaged('a number is too large');
    return value;
  }

  /** Reads a length and then that many bytes. The result is a slice that keeps the reader's whole input in memory. */
  bytes(): ByteString {
    const length = this.varint();
    if (this.#at + length > this.#bytes.length) throw endsTooEarly();
    const bytes = this.#bytes.slice(this.#at, this.#at + length);
    this.#at += length;
    return bytes;
  }

  /** Returns a slice of the input, from offset `from` to the current read position. */
  since(from: number): ByteString {
    return this.#bytes.slice(from, this.#at);
  }
}

function endsTooEarly(): LetoError {
  return damaged('the data ends too early');
}

export function toByteString(bytes: Uint8Array): ByteString {
  const buffer = Buffer.isBuffer(bytes)
    ? bytes
    : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  return buffer.toString('latin1');
}

/** Returns, without throwing it, the error for data that cannot be read. */
export function damaged(what: string): LetoError {
  return new LetoError('LETO_DATA_DAMAGED', what);
}
