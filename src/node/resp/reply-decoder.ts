/** Decodes a server's RESP2 and RESP3 replies, for this project's own clients. */

import { LetoError, printable, type Reply } from '../../core/base/index.js';
import { incomplete, invalid } from './lines.js';
import { PendingBytes } from './pending-bytes.js';
import { ReplyReader } from './reply-reader.js';
import { ReplyScanner } from './reply-scanner.js';

/** How many bytes of an invalid reply are quoted in the error message. */
const shownBytesMax = 32;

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
    const bytes = this.#pending.join(chunk);
    let end = 0;
    let count = 0;
    while (end < bytes.length) {
      const next = this.#scanner.scan(bytes, end);
      if (next === invalid) throw notResp(bytes.subarray(end));
      if (next === incomplete) break;
      end = next;
      count += 1;
    }
    const reader = new ReplyReader(bytes);
    const replies = Array.from({ length: count }, () => reader.read());
    this.#pending.keep(bytes, end);
    return replies;
  }
}

function notResp(bytes: Buffer): LetoError {
  const start = printable(bytes.toString('latin1', 0, shownBytesMax + 1), shownBytesMax);
  return new LetoError(
    'LETO_DATA_DAMAGED',
    `the server does not speak RESP, or its reply is too large: "${start}"; check the port`,
  );
}
