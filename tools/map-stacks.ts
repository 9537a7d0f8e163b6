/**
 * Makes stack traces name the TypeScript source. In a clone, bundle.mjs adds this to the programs and their threads.
 *
 * It reads a map only when someone reads a stack. Node's `--enable-source-maps` reads all maps at the start of every
 * thread, and does not see code that is loaded with V8's code cache.
 */

import { withSourcePlaces } from './source-places.js';

// Node has its own only from version 20.12 on.
const format = Error.prepareStackTrace ?? ((error, frames) => [error, ...frames].join('\n    at '));

Error.prepareStackTrace = (error, frames) => {
  const stack: unknown = format(error, frames);
  return typeof stack === 'string' ? withSourcePlaces(stack) : stack;
};
