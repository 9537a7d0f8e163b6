/**
 * The memory that all clients of a node take for what they have sent and not yet read: requests that
 * are incomplete or unanswered, answers that were made for one client, such as a CLIENT LIST, and what
 * is in the buffers of sockets. The values and the log are counted where they are kept.
 */

/** A connection that takes no more than this is never refused or closed. */
export const smallBytesMax = 64 * 1024;

export class ClientMemory {
  readonly #bytesMax: number;
  readonly #onExceeded: () => void;
  #bytes = 0;

  /** `onExceeded` is called whenever clients take more than `bytesMax`. It may free some of it. */
  constructor(bytesMax: number, onExceeded = () => {}) {
    this.#bytesMax = bytesMax;
    this.#onExceeded = onExceeded;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Records that a connection, which took `before` bytes, takes `now` bytes. */
  replace(before: number, now: number): void {
    this.#bytes += now - before;
    if (now > before && this.#bytes > this.#bytesMax) this.#onExceeded();
  }

  /** False when a connection that takes so much must not send more. */
  mayGrow(ownBytes: number): boolean {
    return ownBytes <= smallBytesMax || this.#bytes < this.#bytesMax;
  }
}
