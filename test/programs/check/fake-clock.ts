/** A clock that only the test and sleeps advance, so that no test waits and every duration is exact. */

import { syncBuiltinESMExports } from 'node:module';
import type { TestContext } from 'node:test';
import timers from 'node:timers/promises';

/** Replaces `performance.now` until the test ends. A sleep ends at once, and counts as `sleepMs` if that is given. */
export function fakeClock(t: TestContext, sleepMs?: number): { nowMs: number } {
  const clock = { nowMs: 0 };
  const { setTimeout } = timers;
  const sleep = (ms: number) => {
    clock.nowMs += sleepMs ?? ms;
    return timers.setImmediate();
  };
  // The mocks of `t` would record a stack trace for each of the many calls. The origin is not 0, as in a real process.
  performance.now = () => 1_000_000 + clock.nowMs;
  Object.assign(timers, { setTimeout: sleep });
  syncBuiltinESMExports();
  t.after(() => {
    Reflect.deleteProperty(performance, 'now');
    Object.assign(timers, { setTimeout });
    syncBuiltinESMExports();
  });
  return clock;
}
