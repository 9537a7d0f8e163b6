/** Reads a large encoded command that is split over several strings. For a single string, EntryReader is faster. */

import { assert, assertPresent, type ByteString } from '../../base/index.ts';
import { detachedSlice } from './detached-slice.ts';
import { type CommandReader, readNumber } from './entry-fields.ts';

/**
 * Reads an encoded command that is split over several strings. It joins them with `+`, for which V8 defers copying
 * until the result is read, so applying a command does not copy even a 64 MiB value.
 * @throws {LetoError} LETO_ASSERTION from any call, when the command is malformed
 */
export class PiecesReader implements CommandReader {
  /** The encoded command, split into non-empty strings. */
  readonly #pieces: readonly ByteString[];
  /** The read position: the next byte is at offset `#at` of `#pieces[#piece]`. */
  #piece = 0;
  #at = 0;

  constructor(pieces: readonly ByteString[]) {
    this.#pieces = pieces;
  }

  takeNumber(): number {
    return readNumber(this.takeByte(), this);
  }

  takeBytes(): ByteString {
    let bytes = '';
    for (let missing = this.takeNumber(); missing > 0;) {
      const piece = this.#currentPiece();
      const end = Math.min(piece.length, this.#at + missing);
      bytes += detachedSlice(piece, this.#at, end);
      missing -= end - this.#at;
      this.#advance(piece, end - this.#at);
    }
    return bytes;
  }

  checkEnd(): void {
    assert(this.#piece === this.#pieces.length, 'bytes follow the end of a command', this.#piece);
  }

  takeByte(): number {
    const piece = this.#currentPiece();
    const byte = piece.charCodeAt(this.#at);
    this.#advance(piece, 1);
    return byte;
  }

  #currentPiece(): ByteString {
    return assertPresent(this.#pieces[this.#piece], 'a command is truncated');
  }

  #advance(piece: ByteString, bytes: number): void {
    this.#at += bytes;
    if (this.#at < piece.length) return;
    this.#piece += 1;
    this.#at = 0;
  }
}
