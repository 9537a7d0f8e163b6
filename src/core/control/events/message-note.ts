/**
 * Summaries of the messages between nodes, for display. The messages are defined in core/raft/messages.ts and
 * summarized by core/telemetry/message-note.ts.
 */

import type { Message, NodeId, Term } from '../../raft/index.ts';

/** A summary of one Raft message, for display. */
export interface MessageNote {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: Message['type'];
  readonly term: Term;
  /** The type-specific fields as text: `prev 12 (term 2), 3 entries, commit 11`. May be empty. */
  readonly details: string;
  /** The Raft message's fields, such as `prevLogIndex`. Absent in sessions recorded by older versions. */
  readonly fields?: MessageFields;
  /** @internal If `fields` is absent: what the reader of old recordings has inferred from `details`. It is never shown. */
  readonly inferred?: MessageFields;
  /** @internal Marks a lab node's own message, whose `type` is any text and whose `term` is only a colour. */
  readonly isCustom?: boolean;
  /** True if an injected link fault dropped the message. */
  readonly isLost: boolean;
}

/** A message's fields, named as in the Raft paper (Figures 2 and 13). Which are present depends on its type. */
export interface MessageFields {
  readonly lastLogIndex?: number;
  readonly lastLogTerm?: number;
  readonly voteGranted?: boolean;
  readonly prevLogIndex?: number;
  readonly prevLogTerm?: number;
  readonly entryCount?: number;
  /** The terms of the first few entries, which follow `prevLogIndex`. */
  readonly entryTerms?: readonly number[];
  readonly leaderCommit?: number;
  readonly success?: boolean;
  /** With `success`: the follower's log equals the leader's up to here. */
  readonly matchIndex?: number;
  readonly lastIncludedIndex?: number;
  readonly lastIncludedTerm?: number;
  readonly done?: boolean;
}

export function isHeartbeat({ fields, inferred }: MessageNote): boolean {
  return (fields ?? inferred)?.entryCount === 0;
}

/** True for a reply that grants a vote or accepts entries. */
export function isYes({ fields, inferred }: MessageNote): boolean {
  const { voteGranted, success } = fields ?? inferred ?? {};
  return voteGranted ?? success ?? false;
}

/** The messages that a node sent since its last traffic report. */
export interface TrafficReport {
  /** Summaries of the messages sent, oldest first. Under load, only the latest ones are included. */
  readonly notes: readonly MessageNote[];
  /** The number of messages to each peer in the last `overMs` real milliseconds. */
  readonly sent: readonly { readonly to: NodeId; readonly count: number }[];
  readonly overMs: number;
}

/** The number of latest messages that a cluster's view keeps. */
export const notesKeptMax = 200;

/** The messages per second from one node to another. */
export interface LinkRate {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly perSecond: number;
}
