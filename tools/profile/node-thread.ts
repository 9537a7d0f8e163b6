/** A node's thread that tells its probe which node it runs. The supervisor loads it by URL. */

import { type NodeTask, runNode as runRealNode } from '../../src/node/runtime/worker.js';
import { thread } from './probe.js';

export { loadNode } from '../../src/node/runtime/worker.js';

export async function runNode(task: NodeTask): Promise<void> {
  thread.name = task.settings.id;
  await runRealNode(task);
}
