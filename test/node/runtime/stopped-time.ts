/** Controls the real clocks and timers, so that a test can assert exact durations and dates. */
import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';

/** The Unix time, in seconds, at which the clocks stop. */
export const startSecond = 1_800_000_000;

/** Stops `performance.now` and `Date.now`, and returns a function that advances both. Timers keep running. */
export function stopTime(t: TestContext): (ms: number) => void {
  let passedMs = 0;
  t.mock.method(performance, 'now', () => 1_000_000 + passedMs);
  t.mock.method(Date, 'now', () => startSecond * 1000 + Math.floor(passedMs));
  return (ms) => {
    passedMs += ms;
  };
}

/**
 * Watches `setTimeout`, and lets a test fire one timer early without affecting the others. A timer with the delay `heldMs`
 * fires only in that way, however busy the machine is.
 */
export function watchTimers(t: TestContext, heldMs?: number) {
  const real = setTimeout;
  const { mock } = t.mock.method(globalThis, 'setTimeout', (run: () => void, delayMs = 0) =>
    real(run, delayMs === heldMs ? 2 ** 31 - 1 : delayMs),
  );
  const latest = (delayMs: number) =>
    // A delay that is the difference of two readings of the clock may have a rounding error.
    mock.calls.findLast((call) => Math.abs((call.arguments[1] ?? 0) - delayMs) < 1e-6);
  return {
    wasSet: (delayMs: number) => latest(delayMs) !== undefined,
    /** Fires the latest timer that was set with exactly this delay. */
    fire(delayMs: number): void {
      const call = latest(delayMs);
      assert.ok(call, `no timer was set for ${delayMs} ms`);
      clearTimeout(call.result);
      (call.arguments[0] as () => void)();
    },
  };
}
