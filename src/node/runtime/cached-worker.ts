/** What a node's thread loads in the package: the bundle of worker.ts, with V8's code cache (tools/bundle.mjs). */

import { fileURLToPath } from 'node:url';
import { loadCachedModule } from '../platform/index.js';
import type * as NodeWorker from './worker.js';

const bundle = loadCachedModule<typeof NodeWorker>(
  fileURLToPath(new URL('node.cjs', import.meta.url)),
);

const runAndSave: typeof NodeWorker.runNode = async (task) => {
  await bundle.exports.runNode(task);
  // By now the functions of a start and of the user's commands are compiled, and no peer waits for this thread.
  bundle.saveCache('used');
};

/** A cache that is saved after V8's flags have changed serves the restarts of nodes, but not the next start. */
function load(flagsWillChange: boolean): void {
  if (flagsWillChange) bundle.saveCache('loaded');
}

export { load as loadNode, runAndSave as runNode };
