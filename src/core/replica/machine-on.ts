/** Restores a state machine from a MemoryDisk's snapshot. For a real disk see node/runtime/recover.ts. */

import { StateMachine, StateMachineRestorer } from '../kv/index.ts';
import type { MemoryDisk } from '../raft/index.ts';

/**
 * Restores the state machine from the disk's snapshot, to start a replica with. Returns `empty` if the disk has no
 * snapshot.
 * @example const replica = new Replica(options, disk.load(), nowMs, machineOn(disk));
 */
export function machineOn({ chunks }: MemoryDisk, empty = new StateMachine()): StateMachine {
  if (chunks.length === 0) return empty;
  const { sessions, ruleSets, keyspace } = empty;
  const restorer = new StateMachineRestorer(sessions.countMax, ruleSets, keyspace.keysInOneMapMax);
  for (const { data } of chunks) restorer.take(data);
  return restorer.finish();
}
