/** The state machine that a disk in memory holds. For a real disk see node/runtime/recover.ts. */

import { StateMachine, StateMachineRestorer } from '../kv/index.js';
import type { MemoryDisk } from '../raft/index.js';

/**
 * Returns the state of the current snapshot, with which a replica on this disk begins. `empty` is that of a
 * disk without one.
 * @example const replica = new Replica(options, disk.load(), nowMs, machineOn(disk));
 */
export function machineOn({ chunks }: MemoryDisk, empty = new StateMachine()): StateMachine {
  if (chunks.length === 0) return empty;
  const { sessions, ruleSets, keyspace } = empty;
  const restorer = new StateMachineRestorer(sessions.countMax, ruleSets, keyspace.keysInOneMapMax);
  for (const { data } of chunks) restorer.take(data);
  return restorer.finish();
}
