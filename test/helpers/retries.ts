/** Tests report each retry, because a retry can hide a bug in the product. */

import type { Message } from '../runner/reporter.js';

/** Adds one retry to the summary of the run. `reason` says what went wrong, as in "the term rose". */
export function countRetry(reason: string): void {
  process.send?.({ type: 'retry', reason } satisfies Message);
}
