/** A test that tries something again says so, because a retry can hide a fault of the product. */

import type { Message } from '../runner/reporter.js';

/** Adds one retry to the summary of the run. `reason` says what went wrong, as in "the term rose". */
export function countRetry(reason: string): void {
  process.send?.({ type: 'retry', reason } satisfies Message);
}
