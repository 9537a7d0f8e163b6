/**
 * The events that a cluster reports, and their form on the outside (`events --json`). Raft's own
 * events are defined in core/raft/events.ts. describe-event.ts makes the sentences.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { ErrorCode } from '../../base/index.js';
import type { LogIndex, NodeId, RaftEvent, Term } from '../../raft/index.js';
import type { DiskFault } from './disk-fault.js';
import type { LinkChange, LinkFault } from './link-fault.js';

/** Why a node cannot tell whether a write will be committed. */
export type UncertainReason =
  | { readonly type: 'leadershipLost' }
  | { readonly type: 'noQuorum'; readonly waitedMs: number };

/** An event that a node reports about itself. */
export type NodeEvent =
  | RaftEvent
  /** A leader has committed the entry, and with it all entries before it (3.6.2). */
  | {
      readonly type: 'entryCommitted';
      readonly index: LogIndex;
      readonly term: Term;
      readonly reason: {
        readonly type: 'stored';
        /** The voters that have it on their disks, a majority of all `voters`. */
        readonly storedBy: readonly NodeId[];
        readonly voters: number;
      };
    }
  /** The clients whose writes are the entries from `from` to `to` were told UNCERTAIN. */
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

/** An event that happens to a node from outside, or to the cluster as a whole. */
export type LifeEvent =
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
  | { readonly type: 'paused' }
  | { readonly type: 'resumed' }
  | ({ readonly type: 'linkChanged' } & LinkChange)
  | {
      readonly type: 'diskChanged';
      readonly fault: DiskFault['type'];
      readonly delayMs: number;
    }
  | { readonly type: 'speedChanged'; readonly speed: number }
  /** The election timers of all followers will expire together, now or when the leader is lost. */
  | { readonly type: 'timersAligned' }
  | { readonly type: 'recordingStarted'; readonly file: string }
  | { readonly type: 'recordingStopped'; readonly file: string }
  /** Seen from outside, of a node that does not report its own decisions. */
  | {
      readonly type: 'observed';
      readonly reason: { readonly type: 'observation'; readonly message: string };
    }
  | { readonly type: 'stopped' };

/** Any event, before it has a place and a time. */
export type RawEvent = LifeEvent | NodeEvent;

/** The reason for an event that is not one of Raft's decisions. */
export type PlainReason =
  /** A user, a program or a signal asked for it. */
  | { readonly type: 'requested' }
  /** Every node has applied the first entry of the leader's term. */
  | { readonly type: 'allApplied' }
  /** The log up to `index` takes up space and is no longer needed (5.1). */
  | { readonly type: 'logCompaction'; readonly index: LogIndex }
  /** The leader has discarded entries that the node lacked (5.3). */
  | { readonly type: 'entriesDiscarded'; readonly leader: NodeId }
  /** A node uses the latest configuration in its log, committed or not (4.1). */
  | { readonly type: 'latestConfiguration'; readonly index: LogIndex }
  /** The target of a transfer did not lead within an election timeout (3.10). */
  | { readonly type: 'targetTooSlow'; readonly target: NodeId };

/** The rule behind an event and the facts that it looked at. `type` names the rule. */
export type EventReason = Extract<RawEvent, { readonly reason: unknown }>['reason'] | PlainReason;

/** When and where an event happened. */
export interface EventPlace {
  /** An ISO time. */
  readonly at: string;
  /** Null when the event concerns no single node. */
  readonly node: NodeId | null;
  /** A sequence number across the cluster: a cause has a lower one than its effects. */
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
  /** Every event has one, except those in recordings of earlier versions. */
  readonly reason?: EventReason;
  readonly speed?: number;
  readonly file?: string;
  /** What happened and why, as a sentence. */
  readonly text: string;
}

/** True for the last event of a cluster. A node that is stopped has one of the same type. */
export function isEndOfCluster({ event, node }: ClusterEvent): boolean {
  return event === 'stopped' && node === null;
}

/** The reasons of events that come again and again: a node that is cut off asks for votes for ever. */
const goingOn: readonly unknown[] = ['electionTimeout', 'leaderAlive', 'stored'];

/**
 * True when an event only goes on with what another one of its node has begun, so that one line can
 * stand for both: nothing is new but milliseconds, or the index up to which entries are committed.
 */
export function isRepeatOf(event: ClusterEvent, other: ClusterEvent): boolean {
  if (event.text === other.text) return true;
  const isSameAct = event.event === other.event && event.candidate === other.candidate;
  const isSameReason = event.reason?.type === other.reason?.type;
  return (
    isSameAct && isSameReason && event.term === other.term && goingOn.includes(event.reason?.type)
  );
}

/** The number of events that a view keeps. */
export const eventsKeptMax = 1000;

/** The number of events of one kind at one node that keep their places when room is needed. */
export const repeatsKeptMax = 100;
