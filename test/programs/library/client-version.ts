/** Chooses the version of ioredis that `cluster.client()` loads. */

import { createRequire } from 'node:module';
import type { TestContext } from 'node:test';
import ioredis5 from 'ioredis5';
import { atEnd } from '../../helpers/resources.ts';

/** Makes `require('ioredis')` return ioredis 5 until the test ends. */
export function useIoredis5(t: TestContext): void {
  const require = createRequire(import.meta.url);
  const exports = require('ioredis');
  const module = require.cache[require.resolve('ioredis')] as NodeJS.Module;
  module.exports = ioredis5;
  atEnd(t, () => Object.assign(module, { exports }));
}
