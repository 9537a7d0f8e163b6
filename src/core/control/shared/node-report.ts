/**
 * The status that a node reports about itself. node/runtime/telemetry collects it, and view.ts keeps each node's latest
 * report for the UIs. Core fields such as role and term (`NodeRow`) also have a fresher copy in shared memory.
 */

import type { HealthProblem, LogIndex, NodeId, ProgressMode } from '../../raft/index.ts';
import type { NodeRow } from './node-row.ts';

/** The state of a node, reported a few times a second and whenever its role changes. */
export interface NodeReport extends NodeRow {
  readonly voter: boolean;
  /** The members, by the latest configuration in this node's log. */
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  /** The leader's replication progress of each peer. Empty on other nodes. */
  readonly peers: readonly PeerReport[];
  readonly keys: number;
  readonly usedBytes: number;
  readonly clients: number;
  /** The number of exactly-once sessions (RAFT SESSION). */
  readonly sessions: number;
  /** Null on leaders and learners, which have no election timer. Also null while no one is watching the cluster. */
  readonly electionTimer: ElectionTimer | null;
  /** The 99th percentile latency of recent synced disk writes, in real ms. Null before the first write. */
  readonly syncMsP99: number | null;
  /** True while the node waits for a disk whose writes take longer than an election timeout. Otherwise absent. */
  readonly slowDisk?: true;
  /** Why the node does not count itself as healthy. Absent while it does. */
  readonly unhealthy?: HealthProblem;
  /** @internal Present only while time is stopped, because it would make every report differ from the last. */
  readonly clock?: NodeClock;
}

/** @internal A node's current time and its part in a leader's lease (dissertation 6.4.1), in virtual milliseconds. */
interface NodeClock {
  readonly nowMs: number;
  /** A leader's latest lease, or the time in which a follower refuses to vote. It may be over. */
  readonly span: { readonly startMs: number; readonly endMs: number } | null;
}

/** A running election timer, in virtual milliseconds. `timeoutMs` was drawn when it started. */
export interface ElectionTimer {
  readonly leftMs: number;
  readonly timeoutMs: number;
}

/** How much a timer may lose between two heartbeats and still count as full: three of the default intervals. */
const refillGapMsMax = 150;

/** True if a timer has lost no more than it does between heartbeats at full speed, which would only flicker. */
export function isTimerFull({ leftMs, timeoutMs }: ElectionTimer): boolean {
  return timeoutMs - leftMs <= Math.min(timeoutMs / 4, refillGapMsMax);
}

/** What the leader knows of one peer's log. */
export interface PeerReport {
  readonly id: NodeId;
  readonly nextIndex: LogIndex;
  readonly matchIndex: LogIndex;
  readonly mode: ProgressMode;
  /** Why the leader does not count the peer as healthy. Absent while it does. */
  readonly unhealthy?: HealthProblem;
}

/** Merges newer Raft state into a node's status report, clearing stale fields such as an ex-leader's `peers`. */
export function withRow(report: NodeReport, row: NodeRow): NodeReport {
  const isSameLeadership = row.role === 'leader' && row.term === report.term;
  return {
    ...report,
    ...row,
    voter: row.role !== 'learner',
    peers: isSameLeadership ? report.peers : [],
    electionTimer: row.role === 'leader' ? null : report.electionTimer,
  };
}
