/** Real time in milliseconds, on clocks that all threads of the process share. */

import { performance } from 'node:perf_hooks';

const { timeOrigin } = performance;

/** Returns the time of the system's monotonic clock. */
export function realNowMs(): number {
  const time = process.hrtime();
  return time[0] * 1000 + time[1] / 1_000_000;
}

/** Returns the time of events. It began with the calendar, but does not follow changes of the date. */
export function eventNowMs(): number {
  return timeOrigin + performance.now();
}
