/**
 * Wraps a node's thread so that its probe knows the node's id. The supervisor loads this file by
 * URL.
 */

import { type NodeTask, runNode as runRealNode } from '../../src/node/runtime/worker.js';
import { thread } from './probe.js';

export { loadNode } from '../../src/node/runtime/worker.js';

export async function runNode(task: NodeTask): Promise<void> {
  thread.name = task.settings.id;
  await runRealNode(task);
}
