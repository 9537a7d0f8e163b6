/** Measures how long the host has slept. Linux stops its monotonic clock meanwhile, and macOS and Windows do not. */

import { uptime } from 'node:os';

/** Linux gives its uptime, which includes sleep, in steps of this many ms. */
const uptimeStepMs = 10;

export class SleepMeter {
  /** The most by which the uptime may have been ahead of the monotonic clock when sleep was last counted. */
  #knownMs = process.platform === 'linux' ? readAheadMs().most : Number.POSITIVE_INFINITY;

  /** Returns the time slept that no earlier call has returned. It is never more than the true time. */
  take(): number {
    const { least, most } = readAheadMs();
    const sleptMs = Math.max(0, least - this.#knownMs);
    if (sleptMs > 0) this.#knownMs = most;
    return sleptMs;
  }
}

function readAheadMs(): { least: number; most: number } {
  const beforeMs = performance.now();
  const uptimeMs = uptime() * 1000;
  return { least: uptimeMs - performance.now(), most: uptimeMs + uptimeStepMs - beforeMs };
}
