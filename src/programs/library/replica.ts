/**
 * `leto-cluster/replica`: one node of a cluster that replicates Redis commands, without any I/O. Real nodes, the
 * test simulator and the in-browser cluster all run this class.
 *
 * You create a `Replica` from what its disk holds, then loop over these steps. One iteration is called a turn:
 *
 * 1. `handle({ type: 'clock', nowMs, dateMs })`, from a clock that never goes back. Without `dateMs`, the date,
 *    commands such as EXPIREAT are refused.
 * 2. `handle` for each pending input: messages of peers, requests of clients, `persisted`, and
 *    `tick` once `nextDeadlineMs` has come. Under load many inputs share one turn, and so one write.
 * 3. `takeEffects`, and carry out all of them. When `hasMore` is set, take another turn soon.
 *
 * Effects may be carried out in any order: a message or an answer is released only once what it relies on is
 * on a disk. `Effects` documents the guarantees of each.
 *
 * - `persist`: write it as one atomic batch, sync it, and then pass in the input `persisted`. If keys should expire
 *   while all nodes are down, also store what `takeClockMark` returns, and pass it to `resumeClock` at the next start.
 * - `messages`: send them. They may be lost.
 * - `answers`: each has the request that you passed in, the same object, and its outcome. After
 *   `uncertain` a write may or may not take effect; after `notLeader` it will not.
 * - `chunkRequests`: read each chunk of the current snapshot, and pass it back as the input `chunk`.
 *
 * `examples/own-driver` is a complete example with three nodes. For your own state machine, use
 * `leto-cluster/raft`.
 *
 * @module leto-cluster/replica
 */

export type { Reply } from '../../core/base/index.ts';
export {
  type Command,
  type CommandSpec,
  findCommand,
  type SessionSerial,
  StateMachine,
} from '../../core/kv/index.ts';
export {
  type AdminAnswer,
  type AdminRequest,
  type Answer,
  type ClockMark,
  defaultReplicaOptions,
  type Effects,
  type Input,
  machineOn,
  type Outcome,
  Replica,
  type ReplicaOptions,
  type Request,
  type RequestClient,
} from '../../core/replica/index.ts';
