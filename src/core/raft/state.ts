/**
 * The state of one node: Figure 3.1 as data, plus the output queues that `drainReady` empties. These are types only;
 * create-state.ts builds the state, and the functions of this folder change it.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { Prng } from '../base/index.ts';
import type { CatchUp } from './catch-up.ts';
import type { RaftEvent } from './events.ts';
import type { RaftLog } from './log.ts';
import type { Message } from './messages.ts';
import type { RaftOptions } from './options.ts';
import type { SnapshotPersist } from './persist.ts';
import type { Progress } from './progress.ts';
import type {
  Configuration,
  Entry,
  HardState,
  LogBase,
  LogIndex,
  NodeId,
  Role,
  SnapshotChunk,
  Term,
} from './types.ts';

export interface RaftState {
  readonly id: NodeId;
  readonly options: RaftOptions;
  readonly prng: Prng;

  // Persistent state (3.8). These fields may be ahead of the disk; `durable` tracks what has been synced.
  currentTerm: Term;
  votedFor: NodeId | null;
  log: RaftLog;
  /** The last entry that the current snapshot covers. */
  snapshot: LogBase;

  // Volatile state.
  role: Role;
  leaderId: NodeId | null;
  commitIndex: LogIndex;
  /** The last entry that was handed to the state machine, by `drainReady` or in a snapshot. */
  lastApplied: LogIndex;
  /** The latest configuration in the log, committed or not (4.1). */
  readonly configuration: Configuration;
  nowMs: number;
  electionDeadlineMs: number;
  /** The randomized timeout from which `electionDeadlineMs` was computed. */
  electionTimeoutMs: number;
  /**
   * When this node last heard from a leader; it refuses votes for a while afterwards (4.2.3). Set to a future time when
   * the leader announces that a slow command will block it (long-turn.ts).
   */
  leaderHeardAtMs: number;
  /** How long a slow command will block this node, or 0. The next `drainReady` warns the peers (long-turn.ts). */
  announcedMs: number;
  /** How many times this node has warned its peers that a slow command is about to block it (long-turn.ts). */
  announcementCount: number;
  /** The votes of this node's campaign, or the answers to its PreVote. */
  readonly votes: Map<NodeId, boolean>;
  /** The votes for this node in this term, kept after its campaign times out. Null without one, or once a node has won. */
  termVotes: Map<NodeId, boolean> | null;
  /** True from when a slow disk has delayed some node's vote until a leader is known (late-votes.ts). */
  expectsLateVotes: boolean;
  /** How many of this node's votes a slow disk has delayed since it last knew a leader (slow-disk.ts). */
  delayedVoteCount: number;
  /** The RequestVote of the latest term that this node could not join, because its disk was busy with a vote. */
  missedRequest: Message | null;
  /** Null unless this node leads. */
  leadership: Leadership | null;
  /** Null unless this node follows a leader that it has heard from in the current term. */
  following: FollowerState | null;
  /** Whether this node's lastApplied keeps up with the leader. An election does not reset it. */
  readonly catchUp: CatchUp;
  /** When this node last applied an entry, or stored a chunk of a leader's snapshot. */
  advancedAtMs: number;

  /** The term, vote and last log index that are synced to disk, and the disk write in flight. */
  readonly durable: DiskProgress;
  /** When a backup last read a chunk of the current snapshot. */
  snapshotReadAtMs: number;
  /** The snapshot that is being written beside the current one. Null when there is none. */
  staging: Staging | null;

  // Output queues. `drainReady` empties all but `receivedChunks`, which `takeReceivedChunks` empties.
  readonly outbox: OutgoingMessage[];
  readonly readResults: ReadResult[];
  readonly chunkRequests: ChunkRequest[];
  readonly receivedChunks: SnapshotChunk[];
  /** True when a leader's snapshot was installed and the state machine must be replaced by it. */
  hasInstalledSnapshot: boolean;
  readonly events: RaftEvent[];
  /** Entries removed from the log that were not known to be committed. */
  readonly dropped: Entry[];
}

/** The volatile state of a leader, recreated at each election (Figure 3.1). */
export interface Leadership {
  readonly progress: Map<NodeId, Progress>;
  heartbeatDeadlineMs: number;
  /** The index of the term's no-op. Reads wait until it is committed (6.4). */
  readonly noopIndex: LogIndex;
  readonly rounds: Rounds;
  /** The size of the entries past commitIndex: their data plus a fixed overhead per entry. */
  uncommittedBytes: number;
  /** The cluster-wide time by which keys expire, in ms. The leader sends it to followers in AppendEntries. */
  logTimeMs: number;
  /** The leadership transfer in progress, during which no command is accepted (3.10). Null without one. */
  transfer: Transfer | null;
  /** True once this leader has sent TimeoutNow. The recipient may campaign at any time, so lease reads are off. */
  mayBeDeposed: boolean;
  /** The index of the latest committed configuration whose removed peers have been notified. */
  settledConfigurationIndex: LogIndex;
  /** Times the peers while this leader's disk is slow: those that store a new `index` by `dueMs` are `quick`. */
  readonly peerDisks: { index: LogIndex; isIndexNew: boolean; dueMs: number; quick: Progress[] };
}

interface Transfer {
  readonly target: NodeId;
  readonly deadlineMs: number;
  timeoutNowIsSent: boolean;
}

/**
 * Heartbeat rounds (6.4). A round that a majority has answered proves that the leader still led
 * when the round began. Reads and the lease rely on this.
 */
export interface Rounds {
  /** The number of the latest heartbeat round. It starts at 1 in each term. */
  latest: number;
  /** The heartbeat rounds that no majority has answered yet, oldest first. */
  readonly unconfirmed: Round[];
  /** When the latest heartbeat round answered by a majority began. Initially, when this node became leader. */
  confirmedStartMs: number;
  /** The number of the latest heartbeat round that a majority has answered; 0 when there is none. */
  confirmed: number;
  /** Heartbeat rounds up to this number grant no lease, because the clock was paused or changed after they began. */
  leaseVoidThrough: number;
  /** The reads that wait for the next heartbeat round to start. */
  readonly waitingReads: ReadRequest[];
}

export interface Round {
  readonly number: number;
  readonly startMs: number;
  /** The commitIndex when this heartbeat round began. It is the read index of the round's reads (6.4 step 2). */
  readonly readIndex: LogIndex;
  readonly reads: ReadRequest[];
}

export interface ReadRequest {
  readonly readId: number;
  readonly from: NodeId;
}

/** The index that a read must wait for before it is answered. Null when it cannot be served. */
export interface ReadResult {
  readonly readId: number;
  readonly index: LogIndex | null;
}

/** A follower's record of how much of its log matches the leader's, and how much it has acknowledged. */
export interface FollowerState {
  /** The log in memory equals the leader's up to this index. The disk may lag. */
  matchIndex: LogIndex;
  /** The last entry that all members hold, as reported by the leader. */
  matchIndexMin: LogIndex;
  /** The sequence number of the latest heartbeat received from the leader. */
  round: number;
  /** The last `matchIndex` that was sent to the leader. */
  ackedIndex: LogIndex;
  /** True when this follower owes the leader an AppendEntriesReply even if `matchIndex` has not risen. */
  replyIsDue: boolean;
  /** When this node began to follow the leader. */
  readonly sinceMs: number;
  /** The number of the latest disk test that the leader asked for, or 0. */
  diskTest: number;
}

interface DiskProgress {
  hardState: HardState;
  lastIndex: LogIndex;
  /** The disk write in flight. Its `lastIndex` is lowered if its entries are truncated before it completes. */
  writing: InflightWrite | null;
  /** The `waitedMs` of the previous write. */
  lastWaitedMs: number;
  /** When the previous write completed. */
  writtenAtMs: number;
  /** True when a write must begin even if nothing has changed (disk-test.ts). */
  isTestDue: boolean;
}

export interface InflightWrite {
  readonly hardState: HardState;
  lastIndex: LogIndex;
  /** How long the write has taken so far, according to `Raft.diskWaited`. */
  waitedMs: number;
  /** True when a leader waits for this write to test the disk. */
  readonly isTest: boolean;
  /** Set on a leader while it waits for this write (slow-disk.ts). */
  stall?: Stall;
  readonly snapshot: SnapshotPersist | null;
  /** The unfinished snapshot whose chunks this disk write carries. Null when it carries none. */
  readonly staging: Staging | null;
}

/** A period in which a leader waits for one disk write, and its commitIndex does not rise. */
export interface Stall {
  readonly commitIndex: LogIndex;
  /** The write's `waitedMs` when the period began. */
  readonly sinceMs: number;
  /** The earliest time for the leader's next pings. */
  pingDueMs: number;
  /** When each voter last answered a ping (ping.ts). */
  readonly pingRepliedAtMs: Map<NodeId, number>;
}

/** A snapshot that is being written: this node's own, or one that its leader sends (chapter 5). */
export interface Staging {
  readonly snapshot: LogBase;
  /** The leader that is sending the snapshot. Null for a local snapshot. */
  readonly leaderId: NodeId | null;
  /** The snapshot chunks waiting to be written to disk, in order: at most `snapshotChunksInflightMax`. */
  readonly waiting: SnapshotChunk[];
  /** How many chunks of this snapshot are synced to disk. */
  writtenChunks: number;
  /** The running CRC-32C over the data of this snapshot's chunks so far. */
  checksum: number;
  /** When an entry was last appended to the log while this snapshot was being written. */
  logGrewAtMs: number;
}

/** A leader's request to its own disk for a chunk of the current snapshot, to send to `peer`. */
export interface ChunkRequest {
  readonly peer: NodeId;
  readonly snapshotIndex: LogIndex;
  readonly number: number;
}

/** A message, and the hard state that must be durable before the message leaves. */
export interface OutgoingMessage {
  readonly message: Message;
  readonly hardState: HardState;
}
