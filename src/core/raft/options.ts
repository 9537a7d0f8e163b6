/**
 * The settings of one node's Raft: timeouts, safety features and resource limits. Times are milliseconds on the virtual
 * clock passed to `Raft.setClock`.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { NodeId } from './types.ts';

/** The settings of one node. They are fixed until the node restarts, and nodes may differ. */
export interface RaftOptions {
  readonly id: NodeId;
  /** @internal Identifies this node's disk, where an id may be used again with another one (extensions/store-ids.ts). */
  readonly storeId?: string;
  /** Each election timeout is drawn again from [min, max) (3.4). */
  readonly electionTimeoutMsMin: number;
  readonly electionTimeoutMsMax: number;
  readonly heartbeatIntervalMs: number;
  /** The longest timeout extension that this node may request before running a slow command. */
  readonly longTurnMsMax: number;
  /** Before a node starts a term, it asks whether it could win the election (9.6). */
  readonly preVote: boolean;
  /** A leader without a majority steps down (6.2), and nodes refuse votes while they hear from a leader (4.2.3). */
  readonly checkQuorum: boolean;
  /** If true, a follower treats a lost connection to its leader as an election timeout. */
  readonly fastFailover: boolean;
  /**
   * Makes this node campaign immediately in term 0, and announce its first commit without waiting for a heartbeat. Set
   * it on one node of a new cluster, so that it becomes leader without a delay or a rival.
   */
  readonly campaignsFirst: boolean;
  /** The largest command that fits in one entry. The caller of `Raft.propose` splits a larger one. */
  readonly commandBytesPerEntryMax: number;
  /** The maximum size of the entries in one AppendEntries. A single larger entry is still sent, alone. */
  readonly appendBytesMax: number;
  /** The maximum entry bytes sent to all peers per `drainReady`. Each peer still gets at least one message. */
  readonly sendBytesPerTurnMax: number;
  /** The leader stops sending entries to a peer while this many AppendEntries are unacknowledged (10.2.2). */
  readonly inflightMessagesMax: number;
  /** The leader stops sending entries to a peer while this many bytes of them are unacknowledged. */
  readonly inflightBytesMax: number;
  /** The maximum size of the entries in one disk write. A single larger entry is still written, alone. */
  readonly persistBytesMax: number;
  /** The maximum number of committed entries returned by one `drainReady`. */
  readonly applyEntriesMax: number;
  /** The maximum size of the committed entries returned by one `drainReady`. A larger entry is returned alone. */
  readonly applyBytesMax: number;
  /**
   * Roughly how many bytes of recent log entries stay in memory for users to inspect, though no member needs them.
   * Older ones are evicted once applied and on disk, even if no snapshot covers them yet (see log-eviction.ts).
   */
  readonly shownBytesMin: number;
  /**
   * The whole log stays in memory until its applied entries exceed this many bytes. Whenever they do, a follower evicts
   * even entries that lagging peers still lack.
   */
  readonly evictLogBytesMin: number;
  /** The bytes of applied entries kept when the log is trimmed, so that a slightly lagging peer needs no snapshot. */
  readonly trailingBytesMax: number;
  /** The size of the data in one chunk of a snapshot. */
  readonly snapshotChunkBytesMax: number;
  /**
   * The maximum snapshot chunks per disk write. Batching lets a snapshot keep up with a fast-growing log. Must not
   * exceed `snapshotChunksInflightMax`.
   */
  readonly snapshotChunksPerWriteMax: number;
  /** The maximum number of snapshot chunks that the leader has sent to one peer without an acknowledgement. */
  readonly snapshotChunksInflightMax: number;
  /** The in-memory log size at which a leader refuses commands, because snapshots are not keeping up. */
  readonly logBytesMax: number;
  /** The number of entries that a learner may lack when it becomes a voter (4.2.1). */
  readonly promotionLagEntriesMax: number;
  /** The size of the uncommitted entries at which a leader refuses commands. */
  readonly uncommittedBytesMax: number;
  /** How many reads, or batches of reads, may wait for the leader to confirm its leadership by heartbeats. */
  readonly readsWaitingMax: number;
  /** How many outgoing messages may wait for a disk write to be synced. Beyond that, the oldest is dropped. */
  readonly outboxMessagesMax: number;
  /** The seed of all random choices. Every incarnation of a node needs a different one. */
  readonly prngSeed: number;
}

export const defaultRaftOptions: Omit<RaftOptions, 'id' | 'prngSeed'> = {
  electionTimeoutMsMin: 300,
  electionTimeoutMsMax: 600,
  heartbeatIntervalMs: 50,
  longTurnMsMax: 10_000,
  preVote: true,
  checkQuorum: true,
  fastFailover: false,
  campaignsFirst: false,
  commandBytesPerEntryMax: 256 * 1024,
  // Stay below 128 KiB: V8 maps separate pages for larger strings, which costs more than filling them.
  appendBytesMax: 96 * 1024,
  sendBytesPerTurnMax: 2 * 1024 * 1024,
  inflightMessagesMax: 64,
  inflightBytesMax: 8 * 1024 * 1024,
  persistBytesMax: 4 * 1024 * 1024,
  applyEntriesMax: 1024,
  applyBytesMax: 128 * 1024,
  shownBytesMin: 256 * 1024,
  evictLogBytesMin: 8 * 1024 * 1024,
  trailingBytesMax: 4 * 1024 * 1024,
  // Stay below 128 KiB: V8 maps separate pages for larger strings, which is slow.
  snapshotChunkBytesMax: 120 * 1024,
  snapshotChunksPerWriteMax: 16,
  snapshotChunksInflightMax: 32,
  logBytesMax: 1024 * 1024 * 1024,
  promotionLagEntriesMax: 1024,
  uncommittedBytesMax: 128 * 1024 * 1024,
  readsWaitingMax: 4096,
  outboxMessagesMax: 4096,
};
