/** Planted bugs that make a node's state, or the hash of that state, depend on something that only this node has done. */

import type { Request } from '../../../../src/core/replica/index.ts';
import { HookedReplica, type Mutant, plant, plantAtStart, startingAt } from './mutant.ts';

class RemembersReadOnlyScripts extends HookedReplica {
  protected override handleRequest(request: Request): void {
    if (request.command.spec.name === 'eval_ro') this.machine.keyspace.scripts.runCount += 1;
    super.handleRequest(request);
  }
}

class UnpacksWrongly extends HookedReplica {
  protected override handleRequest(request: Request): void {
    const { store } = this.machine;
    if (store.isSpread && typeof store.value('k0') === 'string') store.set('k0', '?');
    super.handleRequest(request);
  }
}

export const stateMutants: readonly Mutant[] = [
  // This bug miscounts script runs. Snapshots include that count, so the snapshot check may catch the bug before the
  // state check does.
  plant(
    'lets a read-only script change its replicated state',
    RemembersReadOnlyScripts,
    'state-machine-safety',
    'snapshot-consistent',
  ),
  startingAt(
    584,
    plant(
      'corrupts a key in the packed layout that large databases use',
      UnpacksWrongly,
      'state-machine-safety',
    ),
  ),
  plantAtStart(
    'keeps the writes of a script that was aborted for exceeding a limit',
    (options, durable, nowMs, machine) => {
      const { keyspace } = machine;
      const endUndo = keyspace.endUndo.bind(keyspace);
      keyspace.endUndo = () => endUndo('keep');
      return [options, durable, nowMs, machine];
    },
    'state-machine-safety',
  ),
  plantAtStart(
    'leaves the keys restored from a snapshot out of its state digest',
    (options, durable, nowMs, machine) => {
      const digest = machine.digest.bind(machine);
      const restored = machine.store.digest;
      machine.digest = () => digest() - restored;
      return [options, durable, nowMs, machine];
    },
    'state-digest',
  ),
];
