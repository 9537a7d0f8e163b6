/**
 * A loan is a node's permission to append to its log from its own thread, bypassing the disk thread (log-appender.ts).
 * The disk thread revokes it through shared memory, because an injected disk fault must apply to the very next write,
 * even if the node is paused or has not read its messages yet.
 */

import type { LogEnd } from '../log/log-appender.js';

export interface LogLoan {
  readonly end: LogEnd;
  /** A counter in shared memory. The node may append to its log directly only while the counter equals `number`. */
  readonly cell: Int32Array;
  readonly number: number;
}

export function isLoanValid({ cell, number }: LogLoan): boolean {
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
