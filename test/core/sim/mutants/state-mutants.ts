/** Planted bugs by which a state, or its digest, depends on what only one node has done. */

import type { Request } from '../../../../src/core/replica/index.js';
import { type Mutant, OpenReplica, plant, plantAtStart, startingAt } from './mutant.js';

class RemembersReadOnlyScripts extends OpenReplica {
  protected override handleRequest(request: Request): void {
    if (request.command.spec.name === 'eval_ro') this.machine.keyspace.scripts.runCount += 1;
    super.handleRequest(request);
  }
}

class UnpacksWrongly extends OpenReplica {
  protected override handleRequest(request: Request): void {
    const { store } = this.machine;
    if (store.isSpread && typeof store.value('k0') === 'string') store.set('k0', '?');
    super.handleRequest(request);
  }
}

export const stateMutants: readonly Mutant[] = [
  // The count of runs is part of a snapshot, so a snapshot may be the first to show the wrong count.
  plant(
    'keeps something of a read-only script',
    RemembersReadOnlyScripts,
    'state-machine-safety',
    'snapshot-consistent',
  ),
  startingAt(584, plant('changes a packed key', UnpacksWrongly, 'state-machine-safety')),
  plantAtStart(
    'keeps the writes of a script that a limit has ended',
    (options, durable, nowMs, machine) => {
      const { keyspace } = machine;
      const endUndo = keyspace.endUndo.bind(keyspace);
      keyspace.endUndo = () => endUndo('keep');
      return [options, durable, nowMs, machine];
    },
    'state-machine-safety',
  ),
  plantAtStart(
    'leaves the keys of its snapshot out of its digest',
    (options, durable, nowMs, machine) => {
      const digest = machine.digest.bind(machine);
      const restored = machine.store.digest;
      machine.digest = () => digest() - restored;
      return [options, durable, nowMs, machine];
    },
    'state-digest',
  ),
];
