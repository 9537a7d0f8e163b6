/**
 * The entry point of a node's thread in the published package. Loads the bundled worker.ts with V8's code cache
 * (tools/bundle.mjs).
 *
 * The cache makes it cheap to load code that never runs, so every node loads the Lua interpreter and all commands at
 * its start. Loading them on demand would put file access into the pure state machine.
 */

import { fileURLToPath } from 'node:url';
import { loadCachedModule } from '../platform/index.ts';
import type * as NodeWorker from './worker.ts';

const bundle = loadCachedModule<typeof NodeWorker>(
  fileURLToPath(new URL('node.cjs', import.meta.url)),
);

const runAndSave: typeof NodeWorker.runNode = async (task) => {
  await bundle.exports.runNode(task);
  // Save V8's code cache after the node has stopped. By then all the code that it used has been compiled, and the time
  // spent saving cannot delay its peers.
  bundle.saveCache('used');
};

/** Saves V8's code cache before V8's flags change, as a new process rejects a cache saved under other flags. */
function load(flagsWillChange: boolean): void {
  if (flagsWillChange) bundle.saveCache('loaded');
}

export { load as loadNode, runAndSave as runNode };
