/**
 * Tracks the memory used by all of a node's clients: incomplete or unanswered requests, replies allocated for one
 * client (such as CLIENT LIST), and socket buffers. Stored values and the log are accounted for elsewhere.
 */

/** A connection that uses at most this much memory is never refused or closed to free memory. */
export const smallBytesMax = 64 * 1024;

export class ClientMemory {
  readonly #bytesMax: number;
  readonly #onExceeded: () => void;
  #bytes = 0;

  /** `onExceeded` is called whenever usage grows beyond `bytesMax`, and may free memory. */
  constructor(bytesMax: number, onExceeded = () => {}) {
    this.#bytesMax = bytesMax;
    this.#onExceeded = onExceeded;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Records that a connection's memory usage changed from `before` to `now` bytes. */
  replace(before: number, now: number): void {
    this.#bytes += now - before;
    if (now > before && this.#bytes > this.#bytesMax) this.#onExceeded();
  }

  mayGrow(ownBytes: number): boolean {
    return ownBytes <= smallBytesMax || this.#bytes < this.#bytesMax;
  }
}
