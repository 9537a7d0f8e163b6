/**
 * Splits a large command into several log entries and reassembles it, so that no entry takes long to encode, write,
 * send or receive. The encoding of the command itself is in codec.ts.
 */

import { assert, type ByteString, encodeNumber } from '../../base/index.ts';
import { copiedSlice } from '../encoding/detached-slice.ts';
import { EntryReader } from '../encoding/entry-reader.ts';

/** One log entry's share of a large command that is split over several entries. */
interface CommandPart {
  /** The leader's timestamp for this entry, in whole ms on the cluster-wide clock by which keys expire. */
  readonly logTimeMs: number;
  /** The zero-based index of this part among the `count` parts of the split command. */
  readonly number: number;
  readonly count: number;
  readonly bytes: ByteString;
}

/** The first byte of an entry that holds part of a split command. The fields of CommandPart follow, in order. */
const partVersion = '\u0003';

/**
 * Encodes one piece of a split command as a log entry. It uses `join`, which copies the bytes, because a slice would
 * keep the whole command in memory for as long as the entry.
 */
export function encodePart({ logTimeMs, number, count, bytes }: CommandPart): ByteString {
  return [partVersion, ...[logTimeMs, number, count].map(encodeNumber), bytes].join('');
}

/** Decodes a log entry that holds part of a split command. Returns null for any other entry. */
export function decodePart(data: ByteString): CommandPart | null {
  if (data[0] !== partVersion) return null;
  const reader = new EntryReader(data, partVersion.length);
  const logTimeMs = reader.takeNumber();
  const number = reader.takeNumber();
  const count = reader.takeNumber();
  return { logTimeMs, number, count, bytes: reader.takeRest() };
}

/** Cuts a command into parts of `partBytesMax` bytes, one at a time. The last may be smaller. */
export class CommandSplitter {
  readonly count: number;
  readonly #partBytesMax: number;
  readonly #pieces: readonly ByteString[];
  /** The read position: the next byte is at offset `#at` of `#pieces[#piece]`. */
  #piece = 0;
  #at = 0;
  #number = 0;

  /** `pieces` are the consecutive bytes of the encoded command. To avoid a copy, they are not concatenated first. */
  constructor(pieces: readonly ByteString[], partBytesMax: number) {
    this.#pieces = pieces;
    this.#partBytesMax = partBytesMax;
    const bytes = pieces.reduce((sum, piece) => sum + piece.length, 0);
    this.count = Math.ceil(bytes / partBytesMax);
  }

  get isDone(): boolean {
    return this.#number === this.count;
  }

  /** Returns the next slice of the command, sized for one log entry. Must not be called once `isDone` is true. */
  take(logTimeMs: number): CommandPart {
    let bytes = '';
    for (;;) {
      const piece = this.#pieces[this.#piece];
      const missingBytes = this.#partBytesMax - bytes.length;
      if (piece === undefined || missingBytes === 0) break;
      bytes += piece.slice(this.#at, this.#at + missingBytes);
      this.#at += missingBytes;
      if (this.#at < piece.length) break;
      this.#piece += 1;
      this.#at = 0;
    }
    const number = this.#number;
    this.#number += 1;
    return { logTimeMs, number, count: this.count, bytes };
  }
}

/**
 * Reassembles a command from its parts as they are applied. Other entries may come between them.
 *
 * A leader appends the parts of one command at a time, but may abandon a command or lose leadership midway. So an
 * unfinished command is discarded when another part 0 arrives or a new term begins. In both cases its last part will
 * never be applied, so it never runs.
 */
export class CommandParts {
  #parts: ByteString[];

  /** When restoring a snapshot, pass the pieces that it holds of a partly applied multi-entry command. */
  constructor(unfinished: readonly ByteString[] = []) {
    this.#parts = [...unfinished];
  }

  /** The bytes applied so far of a command that spans several log entries, one string per entry. */
  get unfinished(): readonly ByteString[] {
    return this.#parts;
  }

  /**
   * Adds one applied part of a split command. Returns all of the command's parts if it is now complete, or else null.
   * @throws {LetoError} LETO_ASSERTION when the preceding part was not applied
   */
  take({ number, count, bytes }: CommandPart): readonly ByteString[] | null {
    if (number === 0) this.clear();
    assert(number === this.#parts.length, 'a part of a command is missing', number, count);
    // Copy the bytes. They end up in the store, where a slice would keep the whole network message in memory.
    this.#parts.push(copiedSlice(bytes, 0, bytes.length));
    if (number < count - 1) return null;
    const parts = this.#parts;
    this.#parts = [];
    return parts;
  }

  /** Returns the size of the whole command if this entry holds its last part, and otherwise 0. @internal */
  bytesCompletedBy(data: ByteString): number {
    const part = this.#parts.length === 0 ? null : decodePart(data);
    if (part === null || part.number < part.count - 1) return 0;
    return this.#parts.reduce((sum, { length }) => sum + length, part.bytes.length);
  }

  /** Undoes the `take` that completed a multi-entry command, so that its last entry can be applied again later. */
  putBack(parts: readonly ByteString[]): void {
    this.#parts = parts.slice(0, -1);
  }

  clear(): void {
    if (this.#parts.length > 0) this.#parts = [];
  }
}
