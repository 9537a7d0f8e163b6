/**
 * The node's right to append to its log itself (log-appender.ts). The disk thread ends it through shared memory, since
 * a disk fault must apply to the next write even if the node is paused, or has not read its messages yet.
 */

import type { LogEnd } from '../log/log-appender.js';

export interface LogLoan {
  readonly end: LogEnd;
  /** Shared memory of one number, which the disk thread changes to end the loan. */
  readonly cell: Int32Array;
  readonly number: number;
}

export function isInForce({ cell, number }: LogLoan): boolean {
  return Atomics.load(cell, 0) === number;
}

export class LogLender {
  readonly #cell = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));

  lend(end: LogEnd | null): LogLoan | null {
    return end && { end, cell: this.#cell, number: Atomics.load(this.#cell, 0) };
  }

  endLoan(): void {
    Atomics.add(this.#cell, 0, 1);
  }
}
