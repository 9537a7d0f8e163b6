/**
 * Stands in for node:timers/promises in the library, because fake timers replace the functions of that module. It has
 * only what the library uses: the build fails on an import of anything else.
 */

import { setTimeout as setRealTimeout } from './real-time.ts';

export function setTimeout<T>(ms: number, value?: T, { ref = true } = {}): Promise<T | undefined> {
  return new Promise((resolve) => {
    const timer = setRealTimeout(resolve, ms, value);
    if (!ref) timer.unref();
  });
}
