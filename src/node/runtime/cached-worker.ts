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
  // Save the cache after the node has stopped: the code it used is compiled by now, and the delay blocks no peer.
  bundle.saveCache('used');
};

/** Saves V8's code cache before V8's flags change, because a new process cannot use a cache saved afterwards. */
function load(flagsWillChange: boolean): void {
  if (flagsWillChange) bundle.saveCache('loaded');
}

export { load as loadNode, runAndSave as runNode };
