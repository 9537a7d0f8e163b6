/**
 * Reads numbers and bytes from a log entry. It differs from ByteReader in src/node/codec, which reads
 * bytes that may be damaged: an entry has passed its checksum, so a malformed one is a bug.
 */

import { assert, type ByteString } from '../../base/index.ts';
import { copiedSlice } from './detached-slice.ts';
import { type CommandReader, readNumber } from './entry-fields.ts';

/** @throws {LetoError} LETO_ASSERTION from any call, when the entry is malformed */
export class EntryReader implements CommandReader {
  readonly #data: ByteString;
  #at: number;

  constructor(data: ByteString, at: number) {
    this.#data = data;
    this.#at = at;
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#data.length;
  }

  takeNumber(): number {
    const byte = this.takeByte();
    // Fast path: most numbers fit in one byte.
    return byte < 0x80 ? byte : readNumber(byte, this);
  }

  takeByte(): number {
    const byte = this.#data.charCodeAt(this.#at);
    this.#at += 1;
    return byte;
  }

  /** Reads a length-prefixed string. Copies it, because a slice could keep a whole network message alive. */
  takeBytes(): ByteString {
    const length = this.takeNumber();
    const end = this.#at + length;
    assert(end <= this.#data.length, 'a command is truncated', this.#at, length);
    const bytes = copiedSlice(this.#data, this.#at, end);
    this.#at = end;
    return bytes;
  }

  /** Returns all bytes that are left, without a copy. */
  takeRest(): ByteString {
    const bytes = this.#data.slice(this.#at);
    this.#at = this.#data.length;
    return bytes;
  }

  checkEnd(): void {
    const { length } = this.#data;
    assert(this.#at === length, 'bytes follow the end of a command', this.#at, length);
  }
}
