/**
 * Wraps the entry point of a node's thread so that the profiler (probe.ts) can name the thread after the node. The
 * cluster's supervisor loads this file by URL.
 */

import { type NodeTask, runNode as runRealNode } from '../../src/node/runtime/worker.ts';
import { thread } from './probe.ts';

export { loadNode } from '../../src/node/runtime/worker.ts';

export async function runNode(task: NodeTask): Promise<void> {
  thread.name = task.settings.id;
  await runRealNode(task);
}
