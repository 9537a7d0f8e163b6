/**
 * The messages between nodes: the RPCs of Figures 3.1 and 5.3, PreVote, ReadIndex and TimeoutNow.
 * Each is one-way and may be lost, duplicated or late; a reply is a separate message.
 * src/node/transport encodes them for the wire.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { Entry, LogBase, LogIndex, NodeId, SnapshotChunk, Term } from './types.ts';

interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The sender's currentTerm. In a PreVote or a granted PreVoteReply, the term of the proposed election instead. */
  readonly term: Term;
}

/** 9.6: asks whether the receiver would vote for the sender. It changes no term and no vote. */
export interface PreVote extends Envelope {
  readonly type: 'PreVote';
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
}

export interface PreVoteReply extends Envelope {
  readonly type: 'PreVoteReply';
  readonly voteGranted: boolean;
}

/** 3.4, Figure 3.1: asks for the receiver's vote in the sender's term. */
export interface RequestVote extends Envelope {
  readonly type: 'RequestVote';
  /** True when the leader asked for this election, which may therefore depose it (3.10, 4.2.3). */
  readonly isTransfer: boolean;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
}

export interface RequestVoteReply extends Envelope {
  readonly type: 'RequestVoteReply';
  readonly voteGranted: boolean;
  /** The voter's log time, if it knows that. Raft does not use it: see core/replica/log-clock.ts. */
  readonly logTimeMs?: number;
}

/**
 * 3.5, Figure 3.1: replicates entries. Without entries it is a heartbeat. To a peer that is being
 * sent a snapshot, `prevLogIndex` is 0, so that the heartbeat claims nothing about the log.
 */
export interface AppendEntries extends Envelope {
  readonly type: 'AppendEntries';
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term;
  readonly entries: readonly Entry[];
  readonly leaderCommit: LogIndex;
  /**
   * The lowest matchIndex of the leader's peers. No member still needs the entries up to it. The dissertation has
   * no such field, and safety does not depend on it (see log-eviction.ts).
   */
  readonly matchIndexMin: LogIndex;
  /** The leader's cluster clock (log time, used for key expiry) when sending, in ms. Raft only passes it along. */
  readonly logTimeMs: number;
  /**
   * The sequence number of the leader's latest heartbeat broadcast. Replies from a majority that echo it prove that the
   * sender was still the leader when that broadcast began (6.4).
   */
  readonly round: number;
  /** Asks for a write that tests the receiver's disk, once per number (extensions/disk-test.ts). Usually absent. */
  readonly diskTest?: number;
}

/**
 * A cumulative acknowledgement: the sender's log up to `matchIndex` equals the leader's, and is durable. A follower
 * sends one when that index rises or it sees a new heartbeat number (`round`), not one for each AppendEntries.
 * README.md explains why the dissertation's `success` field is absent.
 */
export interface AppendEntriesReply extends Envelope {
  readonly type: 'AppendEntriesReply';
  /**
   * The highest heartbeat sequence number that the follower has seen. Zero when rejecting a stale leader, in which case
   * only `term` matters.
   */
  readonly round: number;
  readonly matchIndex: LogIndex;
  readonly rejection: Rejection | null;
  /** True until the write that `AppendEntries.diskTest` asked for is synced. Otherwise absent. */
  readonly isTestingDisk?: true;
}

/** The place where the logs differ, which lets the leader skip a whole term at a time (3.5). */
export interface Rejection {
  readonly prevLogIndex: LogIndex;
  /** The follower's own term at `prevLogIndex`. Null when its log is shorter. */
  readonly conflictTerm: Term | null;
  /** The follower's first index of `conflictTerm` or, if its log is too short, the index after its last entry. */
  readonly conflictIndex: LogIndex;
}

/**
 * The way a leader makes sure that it still leads before it serves a read. `round`: a majority
 * answers a heartbeat round that began after the read arrived (6.4). `lease`: no other leader can
 * have been elected yet, provided that all clocks run at about the same speed (6.4.1).
 */
export type LeadershipProof = 'round' | 'lease';

/** 6.4: a follower asks its leader for the index that a read on the follower must wait for. */
export interface ReadIndex extends Envelope {
  readonly type: 'ReadIndex';
  readonly readId: number;
  readonly proof: LeadershipProof;
}

export interface ReadIndexReply extends Envelope {
  readonly type: 'ReadIndexReply';
  readonly readId: number;
  /** The read index. Null when the node that was asked is not the leader, or has too many reads waiting. */
  readonly index: LogIndex | null;
}

/** Figure 5.3: one chunk of a snapshot, for a peer whose next entry the leader has compacted. */
export interface InstallSnapshot extends Envelope {
  readonly type: 'InstallSnapshot';
  readonly snapshot: LogBase;
  readonly chunk: SnapshotChunk;
}

/** The reply to every chunk but the last; that one is acknowledged by an AppendEntriesReply. */
export interface InstallSnapshotReply extends Envelope {
  readonly type: 'InstallSnapshotReply';
  readonly snapshotIndex: LogIndex;
  /** The number of the chunk that the follower wants next. All before it are durable. */
  readonly nextChunk: number;
}

/** 3.10: the leader asks a peer to start an election immediately. */
export interface TimeoutNow extends Envelope {
  readonly type: 'TimeoutNow';
}

/**
 * Announces that the sender will be unresponsive while it runs a slow command, so the receiver should extend its
 * timeout. Not in the dissertation; see extensions/long-turn.ts.
 */
export interface LongTurn extends Envelope {
  readonly type: 'LongTurn';
  /** The longest time for which the sender may be unresponsive, in ms. 0 is a warning of late votes (extensions/late-votes.ts). */
  readonly forMs: number;
}

/** Asks whether the receiver is alive and can write. It changes no term. Not in the dissertation; see extensions/ping.ts. */
export interface Ping extends Envelope {
  readonly type: 'Ping';
}

export interface PingReply extends Envelope {
  readonly type: 'PingReply';
  /** The voter that can write: the sender, or a voter whose reply the sender forwards. */
  readonly voter: NodeId;
}

export type Message =
  | PreVote
  | PreVoteReply
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply
  | ReadIndex
  | ReadIndexReply
  | InstallSnapshot
  | InstallSnapshotReply
  | TimeoutNow
  | LongTurn
  | Ping
  | PingReply;
