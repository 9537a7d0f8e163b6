/** Checks that snapshots hold the committed state and configuration of their index. */

import { LetoError } from '../../../../src/core/base/errors.ts';
import { type StateMachine, StateMachineRestorer } from '../../../../src/core/kv/index.ts';
import type {
  LogBase,
  Persist,
  SnapshotChunk,
  SnapshotInstall,
} from '../../../../src/core/raft/index.ts';
import type { Replica } from '../../../../src/core/replica/index.ts';
import { noMembers } from '../../../../src/engines/world/virtual-node.ts';
import type { SimNode } from '../node.ts';
import { violate } from '../violation.ts';
import type { Committed } from './committed.ts';
import { isSameConfiguration } from './memberships.ts';
import { isSameState } from './state-machine.ts';

/** Compares each snapshot with the committed log (5). */
export class Snapshots {
  readonly #committed: Committed;
  #taken = 0;
  #installed = 0;

  constructor(committed: Committed) {
    this.#committed = committed;
  }

  /** The number of snapshots that nodes took of their own state. */
  get taken(): number {
    return this.#taken;
  }

  /** The number of installed snapshots that a leader had sent. */
  get installed(): number {
    return this.#installed;
  }

  /** Called before a write completes. */
  beforeWritten(node: SimNode, { snapshot: written }: Persist): void {
    if (!written?.install) return;
    const { chunks, install } = written;
    if (install.keepsLog) this.#taken += 1;
    else this.#installed += 1;
    this.#checkInstall(node, install);
    const { index } = install.snapshot;
    const expected = this.#committed.machineAt(index);
    const machine = machineOf(node.disk.chunksWith(chunks));
    if (expected && machine && isSameState(machine, expected)) return;
    violate('snapshot-consistent', `${node.id} has a wrong state in its snapshot of ${index}`);
  }

  /** Checks that a node starts with the state in its snapshot. */
  afterStart({ id, disk }: SimNode, { raftState: raft, machine }: Replica): void {
    const { index } = disk.snapshot;
    const expected = this.#committed.machineAt(index);
    const isRight = raft.snapshot === disk.snapshot && raft.lastApplied === index;
    if (isRight && expected && isSameState(machine, expected)) return;
    violate('snapshot-consistent', `${id} does not start with its snapshot of ${index}`);
  }

  #checkInstall({ id, disk }: SimNode, { snapshot, base, keepsLog }: SnapshotInstall): void {
    const name = `the snapshot of ${id} at ${snapshot.index}`;
    if (snapshot.index <= disk.snapshot.index) violate('snapshot-consistent', `${name} goes back`);
    if (base.index > snapshot.index || (keepsLog && base.index < disk.base.index)) {
      violate('snapshot-consistent', `${name} leaves a log from ${base.index}`);
    }
    if (keepsLog && snapshot.index > disk.lastIndex) {
      violate('snapshot-consistent', `${name} goes beyond its log`);
    }
    this.#checkBase(name, snapshot);
    // The log may start before the first configuration that the node has received. In that case only the index and term
    // of its start are checked.
    const isFromOutside = isSameConfiguration(base.configuration, noMembers);
    this.#checkBase(name, isFromOutside ? { ...base, configuration: this.#membersAt(base) } : base);
  }

  #checkBase(name: string, { index, term, configuration }: LogBase): void {
    if (this.#committed.termAt(index) !== term) {
      violate('snapshot-consistent', `${name} covers entries that are not committed`);
    }
    if (!isSameConfiguration(configuration, this.#membersAt({ index }))) {
      violate('snapshot-consistent', `${name} has a wrong configuration`);
    }
  }

  #membersAt({ index }: Pick<LogBase, 'index'>): LogBase['configuration'] {
    return this.#committed.membersAt(index).configuration;
  }
}

/** Returns the state in a snapshot. Null when the bytes are not a snapshot. */
function machineOf(chunks: readonly SnapshotChunk[]): StateMachine | null {
  const restorer = new StateMachineRestorer();
  try {
    for (const { data } of chunks) restorer.take(data);
    return restorer.finish();
  } catch (error) {
    if (error instanceof LetoError) return null;
    throw error;
  }
}
