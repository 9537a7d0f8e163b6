/**
 * Makes stack traces name the TypeScript source. In a clone, bundle.mjs adds this to the programs
 * and their threads.
 *
 * It loads a source map only when a stack trace is read. Node's `--enable-source-maps` reads all
 * maps at the start of every thread, and does not see code that is loaded with V8's code cache.
 */

import { withSourcePlaces } from './source-places.ts';

const format = Error.prepareStackTrace;

Error.prepareStackTrace = (error, frames) => {
  const stack: unknown = format(error, frames);
  return typeof stack === 'string' ? withSourcePlaces(stack) : stack;
};
