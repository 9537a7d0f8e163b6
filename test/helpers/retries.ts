/** Tests report each retry, because a retry can hide a bug in the product. */

import { setTimeout as pause } from 'node:timers/promises';
import type { Message } from '../runner/reporter.ts';

/** How long a step is retried before the test fails. */
const retryMsMax = 60_000;
/** The pause before a retry, long enough that an election costs only a few retries. */
const retryPauseMs = 100;

/** Adds one retry to the summary of the run. `reason` says what went wrong, as in "the term rose". */
export function countRetry(reason: string): void {
  process.send?.({ type: 'retry', reason } satisfies Message);
}

/**
 * Repeats a step until it succeeds, and counts each retry. Use it only where no wait can ensure success: the cluster
 * must run with short election timeouts, or the step races with something that the test cannot observe.
 */
export async function retryUntil(reason: string, succeeds: () => Promise<boolean>): Promise<void> {
  const deadlineMs = performance.now() + retryMsMax;
  while (!(await succeeds())) {
    if (performance.now() > deadlineMs) throw new Error(`gave up after retries: ${reason}`);
    countRetry(reason);
    await pause(retryPauseMs);
  }
}
