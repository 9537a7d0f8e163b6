/**
 * Exports fast-check with a fixed seed, so that a failure comes from a code change and not from a
 * new random input. Set `SEED=<number>` to try other inputs, and turn any failure into a named
 * test.
 */

import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env.SEED ?? 1) });

export { fc };
