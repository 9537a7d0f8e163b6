/** Decodes a server's RESP2 and RESP3 replies, for this project's own clients. */

import { LetoError, printable, type Reply } from '../../core/base/index.ts';
import { incomplete, invalid } from './lines.ts';
import { PendingBytes } from './pending-bytes.ts';
import { ReplyReader } from './reply-reader.ts';
import { ReplyScanner } from './reply-scanner.ts';

/** How many bytes of an invalid reply are quoted in the error message. */
const shownBytesMax = 32;

interface SplitReplies {
  /** Starts with the first of the replies. */
  readonly bytes: Buffer;
  /** The offset in `bytes` at which each reply ends. */
  readonly ends: readonly number[];
  /** False if what follows them is not a reply, or is too large. */
  readonly isValid: boolean;
}

/** Decodes replies from chunks that may be cut anywhere. */
export class ReplyDecoder {
  readonly #pending = new PendingBytes();
  readonly #scanner = new ReplyScanner();

  /** The memory that an incomplete reply takes, in bytes. */
  get pendingBytes(): number {
    return this.#pending.capacity;
  }

  /**
   * Returns the replies that `chunk` completes. After an error the connection cannot be used again.
   * @throws {LetoError} LETO_DATA_DAMAGED when the bytes are not a reply, or the reply is too large
   */
  decode(chunk: Buffer): Reply[] {
    const { bytes, ends, isValid } = this.split(chunk);
    if (!isValid) throw notResp(bytes.subarray(ends.at(-1) ?? 0));
    const reader = new ReplyReader(bytes);
    return ends.map(() => reader.read());
  }

  /** Finds the replies that `chunk` completes, without reading them. */
  split(chunk: Buffer): SplitReplies {
    const bytes = this.#pending.join(chunk);
    const ends: number[] = [];
    let end = 0;
    while (end < bytes.length) {
      const next = this.#scanner.scan(bytes, end);
      if (next === invalid) return { bytes, ends, isValid: false };
      if (next === incomplete) break;
      end = next;
      ends.push(end);
    }
    this.#pending.keep(bytes, end);
    return { bytes, ends, isValid: true };
  }
}

function notResp(bytes: Buffer): LetoError {
  const start = printable(bytes.toString('latin1', 0, shownBytesMax + 1), shownBytesMax);
  return new LetoError(
    'LETO_DATA_DAMAGED',
    `the server does not speak RESP, or its reply is too large: "${start}"; check the port`,
  );
}
