/**
 * The events that a cluster reports, and their public form (`events --json`). Raft's own events are defined in
 * core/raft/events.ts, and describe-event.ts turns events into sentences.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { ErrorCode } from '../../base/index.ts';
import type { LogIndex, NodeId, RaftEvent, Term } from '../../raft/index.ts';
import type { DiskFault } from './disk-fault.ts';
import type { LinkChange, LinkFault } from './link-fault.ts';

/** Why a node cannot tell whether a write will be committed. */
export type UncertainReason =
  { readonly type: 'leadershipLost' } | { readonly type: 'noQuorum'; readonly waitedMs: number };

/** An event that a node reports about itself. */
export type NodeEvent =
  | RaftEvent
  /** A leader has committed the entry at `index`, and with it all earlier entries (dissertation 3.6.2). */
  | {
      readonly type: 'entryCommitted';
      readonly index: LogIndex;
      readonly term: Term;
      readonly reason: {
        readonly type: 'stored';
        /** The voters that have the entry on disk. They are a majority of `voters`. */
        readonly storedBy: readonly NodeId[];
        readonly voters: number;
      };
    }
  /** The clients that wrote the entries `from` to `to` received the reply UNCERTAIN. */
  | {
      readonly type: 'clientAnswered';
      readonly answer: 'UNCERTAIN';
      readonly from: LogIndex;
      readonly to: LogIndex;
      readonly reason: UncertainReason;
    }
  | {
      readonly type: 'warned';
      readonly reason: { readonly type: 'warning'; readonly message: string };
    };

/** What was seen of a node that does not report its own decisions. */
export interface Observation {
  readonly message: string;
  /**
   * The change that a poll of a remote node found, or Redis's own name for an event in its log. Absent for a remark about
   * the whole cluster.
   */
  readonly kind?:
    | ('unreachable' | 'reachable' | 'restarted' | 'snapshot')
    | ('leader' | 'candidate' | 'follower' | 'leaderless')
    | ('joined' | 'left' | 'membershipChanged')
    | ('+sdown' | '-sdown' | '+odown' | '+tilt' | '+elected-leader' | `-failover-abort-${string}`)
    | ('+promoted-slave' | '+switch-master' | '+convert-to-slave' | 'Flushing old data');
  /** With `+sdown`: the master that does not reply. */
  readonly master?: string;
}

/** An event that happens to a node from outside, or to the cluster as a whole. */
export type LifecycleEvent =
  | { readonly type: 'started' }
  | { readonly type: 'ready' }
  | { readonly type: 'killed' }
  | {
      readonly type: 'crashed';
      readonly reason: {
        readonly type: 'error';
        readonly code: ErrorCode;
        readonly message: string;
      };
    }
  | { readonly type: 'restarted' }
  | { readonly type: 'removed' }
  /** A new node is taken out again, because it could not become a member. */
  | {
      readonly type: 'removed';
      readonly reason: { readonly type: 'addFailed'; readonly message: string };
    }
  | { readonly type: 'paused' }
  | { readonly type: 'resumed' }
  | ({ readonly type: 'linkChanged' } & LinkChange)
  | {
      readonly type: 'diskChanged';
      readonly fault: DiskFault['type'];
      readonly delayMs: number;
    }
  | { readonly type: 'speedChanged'; readonly speed: number }
  /** A split vote was forced: all followers' election timers expire together, now or when the leader is lost. */
  | { readonly type: 'timersAligned' }
  | { readonly type: 'recordingStarted'; readonly file: string }
  | { readonly type: 'recordingStopped'; readonly file: string }
  /** An outside observation about a node that does not report its own decisions, such as a Redis server. */
  | { readonly type: 'observed'; readonly reason: { readonly type: 'observation' } & Observation }
  | { readonly type: 'stopped' };

/** Any event, before its node, timestamp and sequence number are attached. */
export type RawEvent = LifecycleEvent | NodeEvent;

/** Why an event happened that Raft itself gives no reason for, such as a kill or a snapshot. */
type PlainReason =
  /** A user, a program or a signal requested the change. */
  | { readonly type: 'requested' }
  /** Every node has applied the no-op entry with which the leader began its term. */
  | { readonly type: 'allApplied' }
  /** The node took a snapshot to free the space of its log up to `index` (dissertation 5.1). */
  | { readonly type: 'logCompaction'; readonly index: LogIndex }
  /** The node needed a snapshot, because the leader has compacted entries that it lacked (dissertation 5.3). */
  | { readonly type: 'entriesDiscarded'; readonly leader: NodeId }
  /** A node uses the latest configuration in its log, committed or not (dissertation 4.1). */
  | { readonly type: 'latestConfiguration'; readonly index: LogIndex }
  /** The target of a leadership transfer was not elected within an election timeout (dissertation 3.10). */
  | { readonly type: 'targetTooSlow'; readonly target: NodeId };

/** Why an event happened: `type` names the rule that applied, and the other fields are its inputs. */
export type EventReason = Extract<RawEvent, { readonly reason: unknown }>['reason'] | PlainReason;

/** When and where an event happened. */
export interface EventPlace {
  /** When the event happened, in ISO 8601. */
  readonly at: string;
  /** The node that the event is about. Null when it concerns no single node. */
  readonly node: NodeId | null;
  /** A cluster-wide sequence number. A cause always has a lower number than its effects. */
  readonly order: number;
}

/**
 * One line of `events --json`: `{"at", "node", "event", ..., "order", "text"}`, with the fields of
 * its type.
 */
export interface ClusterEvent extends Partial<LinkFault>, EventPlace {
  readonly event: RawEvent['type'];
  readonly term?: number;
  readonly leader?: NodeId | null;
  readonly candidate?: NodeId;
  readonly follower?: NodeId;
  readonly from?: number | NodeId;
  readonly to?: number | NodeId;
  readonly oneWay?: boolean;
  readonly fault?: DiskFault['type'];
  readonly index?: number;
  readonly voters?: readonly NodeId[];
  readonly learners?: readonly NodeId[];
  readonly target?: NodeId;
  readonly answer?: 'UNCERTAIN';
  /** Why the event happened. Absent only in recordings made by earlier versions. */
  readonly reason?: EventReason;
  readonly speed?: number;
  readonly file?: string;
  /** For a lab node that was killed or stopped: what it had not persisted, such as `term 3`. Absent if nothing. */
  readonly unpersisted?: readonly string[];
  /** What happened and why, as a sentence. */
  readonly text: string;
}

/** True for the cluster's final `stopped` event, as opposed to the `stopped` event of a single node. */
export function isEndOfCluster({ event, node }: ClusterEvent): boolean {
  return event === 'stopped' && node === null;
}

/** The reasons for events that can repeat endlessly, such as the election timeouts of an isolated node. */
const recurringReasons: readonly unknown[] = ['electionTimeout', 'leaderAlive', 'stored'];

/**
 * True if `event` repeats another event of the same node, so that both can be shown as one line. They may differ only
 * in details such as a duration or the commit index.
 */
export function isRepeatOf(event: ClusterEvent, other: ClusterEvent): boolean {
  if (event.text === other.text) return true;
  const isSameAct = event.event === other.event && event.candidate === other.candidate;
  const isSameReason = event.reason?.type === other.reason?.type;
  return (
    isSameAct &&
    isSameReason &&
    event.term === other.term &&
    recurringReasons.includes(event.reason?.type)
  );
}

/** How many of a cluster's latest events are kept for display. */
export const eventsKeptMax = 1000;

/** A full event list first evicts events of a type that one node has repeated more than this many times. */
export const repeatsKeptMax = 100;
