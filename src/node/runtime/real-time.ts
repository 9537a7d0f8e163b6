/** Real time in milliseconds, on clocks that all threads of the process share. */

import { performance } from 'node:perf_hooks';

const { timeOrigin } = performance;

/** Returns the time of the system's monotonic clock. */
export function realNowMs(): number {
  const time = process.hrtime();
  return time[0] * 1000 + time[1] / 1_000_000;
}

/** Returns the timestamp for events: Unix time at startup plus monotonic time, unaffected by clock adjustments. */
export function eventNowMs(): number {
  return timeOrigin + performance.now();
}
