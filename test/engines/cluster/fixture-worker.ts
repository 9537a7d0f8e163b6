/**
 * A node thread that fails on purpose. The name of its cluster selects the kind of failure. Tests
 * pass it to the supervisor, which loads its threads by URL.
 */

import { ClusterCounters, type FromNode } from '../../../src/core/control/index.ts';
import { type NodeTask, runNode as runRealNode } from '../../../src/node/runtime/worker.ts';

export { loadNode } from '../../../src/node/runtime/worker.ts';

const faults: Readonly<Record<string, (task: NodeTask) => void>> = {
  throws: () => {
    throw new TypeError('planted');
  },
  rejects: () => {
    void Promise.reject(new TypeError('planted'));
  },
  'runs-out-of-memory': () => {
    const hoard: number[][] = [];
    for (;;) hoard.push(new Array(1_000_000).fill(hoard.length));
  },
  'spins-for-ever': ({ control, countersMemory }) => {
    const reason = { type: 'warning', message: 'spins' } as const;
    const order = new ClusterCounters(countersMemory).takeEvents(1);
    const events = [{ type: 'warned', reason }] as const;
    const spins: FromNode = { type: 'events', events, order, atMs: 0 };
    control.postMessage(spins);
    for (;;);
  },
};

/**
 * Injects the fault only once the node is running, because otherwise its cluster would not start.
 */
export async function runNode(task: NodeTask): Promise<void> {
  const { cluster, id } = task.settings;
  const fault = id === 'n2' ? faults[cluster] : undefined;
  const { control } = task;
  const post = control.postMessage.bind(control);
  control.postMessage = (message: FromNode) => {
    post(message);
    if (fault && message.type === 'running') setImmediate(fault, task);
  };
  await runRealNode(task);
}
