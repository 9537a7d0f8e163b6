/**
 * `leto-cluster/raft`: consensus as a library, for your own state machine.
 *
 * `Raft` is one member of a cluster, without any I/O. It has no thread, socket, file or clock, and its randomness
 * comes from a seed. You pass in what happens, and it returns what to do.
 *
 * You create it from what the disk holds: `new Raft(options, durable, nowMs)`. A new cluster begins on all
 * its members with an empty log and the same first configuration, as `newMemoryDisk` creates it. Then you repeat
 * turns:
 *
 * 1. `setClock` with the time of a clock that never goes back, in milliseconds.
 * 2. Pass in the pending inputs: `step` for a message from a peer, `propose` for a command, `persisted`
 *    when a write is synced, and `tick` once `nextDeadlineMs` has come.
 * 3. `drainReady`, and carry out all that it returns. Nothing is returned twice.
 *
 * You may carry out a `Ready` in any order and at your own pace, under three rules:
 *
 * - `persist` is one atomic write. It must survive a crash completely or not at all, and it must be synced
 *   before you call `persisted`. Raft asks for the next one only after that.
 * - `messages` may be lost, late, repeated or out of order, but they must not be changed. You need not wait
 *   for the disk before you send them: Raft holds a message until the state that it depends on is synced.
 * - `committed` entries go to the state machine in order. An entry's place is final, so a client may be told
 *   the result. Only entries of the kind `command` are yours.
 *
 * A command is a string in which each character is one byte. A command that was proposed may be lost when its
 * leader is deposed: an entry with another term then takes its index.
 *
 * `examples/own-machine` is a complete example. To replicate the commands of Redis, use
 * `leto-cluster/replica`, which also serves reads, sessions and snapshots.
 *
 * @module leto-cluster/raft
 */

export {
  type AdminCommand,
  type AdminOutcome,
  type ChunkRequest,
  type Configuration,
  type DurableState,
  defaultRaftOptions,
  type Entry,
  type EntryKind,
  type HardState,
  type LeadershipProof,
  type LogBase,
  type LogIndex,
  type MembershipChange,
  MemoryDisk,
  type Message,
  type NodeId,
  newMemoryDisk,
  nodeId,
  type Persist,
  Raft,
  type RaftEvent,
  type RaftOptions,
  type RaftState,
  type ReadMode,
  type ReadResult,
  type Ready,
  type Role,
  type SnapshotChunk,
  type SnapshotInstall,
  type SnapshotPersist,
  type Term,
} from '../../core/raft/index.ts';
