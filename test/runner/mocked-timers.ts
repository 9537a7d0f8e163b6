/**
 * Keeps the mocked timers of different tests apart. Node's mock clears a timer by its position in the queue of the running
 * test. If code of an earlier test cleared one of its own timers late, an unrelated timer would never fire.
 */

import { mock } from 'node:test';

const pairs = [
  ['setTimeout', 'clearTimeout'],
  ['setInterval', 'clearInterval'],
  ['setImmediate', 'clearImmediate'],
] as const;

/** From now on, a mocked function that clears timers ignores those that were set before it was mocked. */
export function keepMockedTimersApart(): void {
  const prototype: typeof mock.timers = Object.getPrototypeOf(mock.timers);
  const { enable } = prototype;
  prototype.enable = function (options) {
    const real = pairs.map(([name]) => globalThis[name]);
    enable.call(this, options);
    for (const [at, [setName, clearName]] of pairs.entries())
      if (globalThis[setName] !== real[at]) clearOnlyOwn(setName, clearName);
  };
}

function clearOnlyOwn(setName: string, clearName: string): void {
  const [set, clear] = [Reflect.get(globalThis, setName), Reflect.get(globalThis, clearName)];
  const own = new WeakSet<object>();
  Object.assign(globalThis, {
    [setName](...args: unknown[]): object {
      const timer = set(...args);
      own.add(timer);
      return timer;
    },
    [clearName](timer: object): void {
      if (own.has(timer)) clear(timer);
    },
  });
}
