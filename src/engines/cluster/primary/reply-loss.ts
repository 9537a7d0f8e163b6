/** The fault of `loseNextReply`: a command takes effect, and its connection closes without an answer. */

import type { Socket } from 'node:net';
import { RequestDecoder, requestLimits } from '../../../node/resp/index.js';

/** What clients send by themselves, and what only prepares a write. Losing such a reply would test nothing. */
const preparation =
  /^(auth|hello|client|select|info|command|ping|readonly|raft|watch|unwatch|discard)$/;

export class ReplyLoss {
  #pendingCount = 0;

  /** Loses one more reply. */
  arm(): void {
    this.#pendingCount += 1;
  }

  /** Returns the filter for `relay` of a new connection to `leader`. */
  filterFor(leader: Socket, isEncrypted: boolean): (chunk: Buffer, from: Socket) => boolean {
    const decoder = new RequestDecoder(requestLimits);
    let isInTransaction = false;
    let isLosing = false;
    // With TLS, a handshake cannot be told from a command, so only a connection that predates the fault is affected.
    let predatesFault = false;

    const hasCommand = (chunk: Buffer) => {
      const { requests, error } = decoder.decode(chunk);
      let isFound = error !== null;
      for (const [word = ''] of requests) {
        const name = word.toLowerCase();
        if (/^(multi|exec|discard)$/.test(name)) isInTransaction = name === 'multi';
        isFound ||= !isInTransaction && !preparation.test(name);
      }
      return isFound;
    };

    return (chunk, from) => {
      if (from === leader) {
        // After a half-close, the leader runs all that it has received before it closes the connection.
        if (isLosing) leader.end();
        return !isLosing;
      }
      const isCommand = isEncrypted ? predatesFault : hasCommand(chunk);
      predatesFault ||= this.#pendingCount === 0;
      if (isCommand && !isLosing && this.#pendingCount > 0) {
        this.#pendingCount -= 1;
        isLosing = true;
      }
      return true;
    };
  }
}
