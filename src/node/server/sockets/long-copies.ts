/**
 * Flattens the long strings of a request or a reply, which may be ropes, in a turn that is announced to the peers.
 * Otherwise whoever reads one of their bytes first would stall the node without warning.
 */

import type { ByteString } from '../../../core/base/index.ts';
import { flatten, longCopyUs } from '../../../core/kv/index.ts';

/** Calls `run` later, right after warning the peers that this node will be silent for `estimatedUs` microseconds. */
export type RunLong = (estimatedUs: number, run: () => void) => void;

/** Holds up one direction of a connection until its strings are flat. */
export class LongCopies {
  isPending = false;
  readonly #runLong: RunLong;
  readonly #onDone: () => void;

  constructor(runLong: RunLong, onDone: () => void) {
    this.#runLong = runLong;
    this.#onDone = onDone;
  }

  /** Does nothing if the copy is too short to announce. Otherwise `isPending` is true until `onDone` is called. */
  flatten(texts: readonly ByteString[]): void {
    const estimatedUs = longCopyUs(texts.reduce((sum, { length }) => sum + length, 0));
    if (estimatedUs === 0) return;
    this.isPending = true;
    this.#runLong(estimatedUs, () => {
      texts.forEach(flatten);
      this.isPending = false;
      this.#onDone();
    });
  }
}
