/**
 * The real clocks and timers. bundle.mjs puts them in place of the globals in the library, because a cluster must keep
 * running in real time even if a test fakes them.
 *
 * A fake may replace a global, or a method of an object such as `performance`. So we keep the functions themselves,
 * not the objects that hold them.
 */

import { performance as nodePerformance } from 'node:perf_hooks';
import timers from 'node:timers';
import { runInNewContext } from 'node:vm';

/**
 * Returns a method as it was before any fake timers that are already installed. Those of Sinon, and so of Jest and
 * Vitest, refer to their clock, which keeps the original.
 */
function original<Owner, Name extends keyof Owner & string>(owner: Owner, name: Name): Owner[Name] {
  const { clock } = owner[name] as { clock?: Record<string, Owner[Name]> };
  return clock?.[`_${name}`] ?? owner[name];
}

export const setTimeout = original(timers, 'setTimeout');
export const setInterval = original(timers, 'setInterval');
export const setImmediate = original(timers, 'setImmediate');
export const clearTimeout = original(timers, 'clearTimeout');
export const clearInterval = original(timers, 'clearInterval');
export const clearImmediate = original(timers, 'clearImmediate');

export const queueMicrotask = (task: () => void) => void Promise.resolve().then(task);

const hrtime = original(process, 'hrtime');
const nextTick = original(process, 'nextTick');

/** Fakes hide the members of `performance` behind properties of its own, and leave its prototype alone. */
const inherited = <Name extends 'now' | 'timeOrigin'>(name: Name): (typeof nodePerformance)[Name] =>
  Reflect.get(Object.getPrototypeOf(nodePerformance), name, nodePerformance) ??
  nodePerformance[name];

export const performance = {
  now: inherited('now').bind(nodePerformance),
  timeOrigin: inherited('timeOrigin'),
};

/** No test can reach the `Date` of a new context. */
const RealDate: DateConstructor = runInNewContext('Date');

export { hrtime as 'process.hrtime', nextTick as 'process.nextTick', RealDate as Date };
