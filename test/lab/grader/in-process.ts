/** Lets the grader and `lab up` run node classes in this thread in place of child processes. */

import type { TestContext } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { NodePrograms } from '../../../src/lab/grader/index.ts';
import type { LabTask } from '../../../src/lab/harness/index.ts';
import type { CountedNodes } from '../harness/counted-nodes.ts';

/** Until the test ends, `start` makes each new set of nodes. It gets the number of sets that have run before. */
export function runInProcess(t: TestContext, start: (earlier: number) => CountedNodes): void {
  const sets = new Map<NodePrograms, CountedNodes>();
  const closed = new Set<NodePrograms>();
  t.mock.method(
    NodePrograms.prototype,
    'run',
    async function (this: NodePrograms, task: LabTask<unknown>) {
      await setImmediate();
      if (closed.has(this)) throw new Error('the nodes have been stopped');
      const nodes = sets.get(this) ?? start(sets.size);
      sets.set(this, nodes);
      return nodes.run(task);
    },
  );
  t.mock.method(NodePrograms.prototype, 'close', async function (this: NodePrograms) {
    closed.add(this);
  });
}
