/**
 * The entry point of a node's thread in the published package. Loads the bundled worker.ts with V8's code cache
 * (tools/bundle.mjs).
 */

import { fileURLToPath } from 'node:url';
import { loadCachedModule } from '../platform/index.js';
import type * as NodeWorker from './worker.js';

const bundle = loadCachedModule<typeof NodeWorker>(
  fileURLToPath(new URL('node.cjs', import.meta.url)),
);

const runAndSave: typeof NodeWorker.runNode = async (task) => {
  await bundle.exports.runNode(task);
  // Save V8's code cache only now: all code that the node used is compiled, and no peer waits for a stopped node.
  bundle.saveCache('used');
};

/** Saves V8's code cache if V8's flags are about to change. A cache saved later would not match a new process. */
function load(flagsWillChange: boolean): void {
  if (flagsWillChange) bundle.saveCache('loaded');
}

export { load as loadNode, runAndSave as runNode };
