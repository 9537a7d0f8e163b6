/**
 * Why a Raft event such as a vote or a step-down happened, as plain data: the rule that applied and its inputs.
 * events.ts defines the events, and src/core/control turns the reasons into sentences for users.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { LogIndex, NodeId, Term } from './types.ts';

/** The last index and term of the voter's and the candidate's logs, as compared by the election restriction (3.6.1). */
export interface LogEnds {
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  readonly candidateLastLogIndex: LogIndex;
  readonly candidateLastLogTerm: Term;
}

/** Why a node starts a campaign. Times are in ms of the clock set by `Raft.setClock`. */
export type CampaignReason =
  /** No leader was heard for the whole election timeout (3.4). */
  | { readonly type: 'electionTimeout'; readonly timeoutMs: number }
  /** The user made the election timer expire. */
  | { readonly type: 'timerForced' }
  /** A majority has answered that it would vote for this node (9.6). */
  | ({ readonly type: 'preVotesGranted' } & VoteTally)
  /** The leader is transferring leadership to this node, and sent it TimeoutNow (3.10). */
  | { readonly type: 'askedByLeader'; readonly leader: NodeId };

/** The votes of a campaign: which voters granted, refused, or have not replied yet. */
export interface VoteTally {
  readonly granted: readonly NodeId[];
  readonly refused: readonly NodeId[];
  readonly silent: readonly NodeId[];
  /** The number of votes that make a majority. */
  readonly needed: number;
}

/** Why a node gives its vote: the candidate's log is at least as up to date (3.6.1). */
export type VoteReason = { readonly type: 'logUpToDate' } & LogEnds;

/** Why a node refuses a vote or a PreVote. */
export type VoteRefusal =
  /** The candidate's term is over: the node is in `currentTerm` (3.3). */
  | { readonly type: 'staleTerm'; readonly currentTerm: Term }
  /** The node has already voted for `votedFor` in this term (3.4). */
  | { readonly type: 'votedAlready'; readonly votedFor: NodeId }
  /**
   * The vote is refused because this node heard from a leader `heardMsAgo` ms ago on Raft's clock, within the minimum
   * election timeout, `protectedMs` (4.2.3). `leader` is null when that leader's term is over.
   */
  | {
      readonly type: 'leaderAlive';
      readonly leader: NodeId | null;
      readonly heardMsAgo: number;
      readonly protectedMs: number;
    }
  /** The candidate's log lacks entries that may be committed (3.6.1). */
  | ({ readonly type: 'logBehind' } & LogEnds);

/** Why a node becomes a follower, and a leader steps down. */
export type FollowerReason =
  /** The node `from` sent a message with a higher term (3.3). */
  | { readonly type: 'higherTerm'; readonly term: Term; readonly from: NodeId }
  /** The leader had no contact with a majority for `silentMs` (6.2). The time comes from `Raft.setClock`. */
  | { readonly type: 'noMajority'; readonly silentMs: number }
  /** A write to the leader's disk does not end, and the leader commits nothing. */
  | { readonly type: 'diskHung' }
  /** The leader is no longer a member (4.2.2). */
  | { readonly type: 'removed' }
  /** The leader has handed over to `to` (3.10). */
  | { readonly type: 'transferred'; readonly to: NodeId }
  /** A leader of this term was heard (3.4). */
  | { readonly type: 'leaderHeard'; readonly leader: NodeId }
  /** Enough voters have refused that a majority is impossible (3.4). */
  | { readonly type: 'electionLost' }
  /** The connection to the leader broke, and `fastFailover` is on. */
  | { readonly type: 'connectionLost'; readonly leader: NodeId };

/** Why a leader hands over without being asked to: a write to its disk does not end. */
export type TransferReason = { readonly type: 'diskHung' };

/** Why entries were truncated: they conflict with the current leader's log (3.5). */
export interface ConflictReason {
  readonly type: 'conflict';
  readonly leader: NodeId | null;
  readonly leaderTerm: Term;
  /** The terms of the dropped entries, ascending. */
  readonly droppedTerms: readonly Term[];
  /** The term of the leader's entry that replaces the first dropped entry. */
  readonly newTerm: Term;
}

/** The evidence that a follower lost entries: it had acknowledged the log up to `matchIndex` as durable (3.8). */
export interface LossReason {
  readonly type: 'acknowledgedBefore';
  readonly matchIndex: LogIndex;
}
