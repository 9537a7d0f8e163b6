/** Writes the binary form of records and messages, which byte-reader.ts reads. */

import { type ByteString, encodeNumber } from '../../core/base/index.ts';

/**
 * Accumulates bytes, and can be reused after `take` or `takeString`. It concatenates strings because V8 copies the
 * pieces only once, and a string is faster than a buffer to send to another thread.
 */
export class ByteWriter {
  #bytes: ByteString = '';

  get length(): number {
    return this.#bytes.length;
  }

  uint8(value: number): void {
    this.#bytes += String.fromCharCode(value & 0xff);
  }

  uint32(value: number): void {
    for (let shift = 0; shift < 32; shift += 8) this.uint8(value >>> shift);
  }

  /** Writes an integer from 0 to 2^53 - 1 as LEB128. */
  varint(value: number): void {
    this.#bytes += encodeNumber(value);
  }

  /** Writes the length as a varint and then the bytes. */
  bytes(bytes: ByteString): void {
    this.varint(bytes.length);
    this.encoded(bytes);
  }

  /** Appends bytes that are already encoded, without a length prefix. */
  encoded(bytes: ByteString): void {
    this.#bytes += bytes;
  }

  /** Returns a copy of what has been written, for a checksum. */
  peek(from = 0): Uint8Array {
    return toBuffer(this.#bytes.slice(from));
  }

  /** Returns what has been written, and empties the writer. */
  takeString(): ByteString {
    const bytes = this.#bytes;
    this.#bytes = '';
    return bytes;
  }

  /** Returns what has been written as a newly allocated buffer, and empties the writer. */
  take(): Uint8Array<ArrayBuffer> {
    return toBuffer(this.takeString());
  }
}

/** Copies bytes to a new, unpooled buffer, which can be transferred to another thread. */
export function toBuffer(bytes: ByteString): Uint8Array<ArrayBuffer> {
  const buffer = Buffer.allocUnsafeSlow(bytes.length);
  buffer.write(bytes, 'latin1');
  return new Uint8Array(buffer.buffer);
}
