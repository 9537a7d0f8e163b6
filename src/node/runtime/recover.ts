/** Loads a node's state at startup: the log, and the state machine restored from the current snapshot. */

import { assertPresent } from '../../core/base/index.ts';
import { type StateMachine, StateMachineRestorer } from '../../core/kv/index.ts';
import type { DurableState } from '../../core/raft/index.ts';
import type { DiskClient } from '../storage/index.ts';

export interface Recovered {
  readonly durable: DurableState;
  /** The state machine restored from the snapshot. Undefined when there is no snapshot yet. */
  readonly machine: StateMachine | undefined;
}

/** @throws {LetoError} the disk thread's error, or LETO_DATA_DAMAGED for a damaged snapshot */
export async function recover(disk: DiskClient): Promise<Recovered> {
  const durable = await disk.load();
  const { index } = durable.snapshot;
  if (index === 0) return { durable, machine: undefined };
  const restorer = new StateMachineRestorer();
  let reading = disk.readSnapshotChunk(index, 0);
  for (let number = 0; ; number += 1) {
    const chunk = assertPresent(await reading, `chunk ${number} of the snapshot is missing`);
    // Prefetch the next chunk. If the current one is damaged, that read is never awaited, hence the `catch`.
    if (!chunk.isLast) reading = disk.readSnapshotChunk(index, number + 1);
    reading.catch(() => {});
    restorer.take(chunk.data);
    if (chunk.isLast) return { durable, machine: restorer.finish() };
  }
}
