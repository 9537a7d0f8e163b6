/**
 * The events that a node's Raft reports to observers, such as a new role or a truncation. Raft
 * itself depends on none of them. Their reasons are in reasons.ts, and the sentences that users read
 * are made in src/core/control.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type {
  CampaignReason,
  ConflictReason,
  FollowerReason,
  LossReason,
  TransferReason,
  VoteReason,
  VoteRefusal,
  VoteTally,
} from './reasons.ts';
import type { LogIndex, NodeId, Term } from './types.ts';

/** A refused vote or PreVote. `term` is the term for which the candidate requested it. */
interface Refusal {
  readonly term: Term;
  readonly candidate: NodeId;
  readonly reason: VoteRefusal;
}

type Handover = { readonly term: Term; readonly target: NodeId };

/** An observable change in a node's Raft state, such as a new role (3.3) or a leadership transfer (3.10). */
export type RaftEvent =
  | {
      readonly type: 'becameFollower';
      readonly term: Term;
      readonly leader: NodeId | null;
      readonly reason: FollowerReason;
    }
  /** `term` is the prospective term of the PreVote; the node has not entered it yet (9.6). */
  | {
      readonly type: 'becamePreCandidate';
      readonly term: Term;
      readonly reason: CampaignReason;
    }
  | { readonly type: 'becameCandidate'; readonly term: Term; readonly reason: CampaignReason }
  | {
      readonly type: 'becameLeader';
      readonly term: Term;
      readonly reason: { readonly type: 'majority' } & VoteTally;
    }
  /** A candidate gives up `term`, or moves on to the next one, without a majority. */
  | {
      readonly type: 'electionFailed';
      readonly term: Term;
      readonly reason: { readonly type: 'tooFewVotes' } & VoteTally;
    }
  | { readonly type: 'steppedDown'; readonly term: Term; readonly reason: FollowerReason }
  | {
      readonly type: 'votedFor';
      readonly term: Term;
      readonly candidate: NodeId;
      readonly reason: VoteReason;
    }
  | ({ readonly type: 'voteRefused' } & Refusal)
  | ({ readonly type: 'preVoteRefused' } & Refusal)
  | {
      readonly type: 'truncated';
      readonly from: LogIndex;
      readonly to: LogIndex;
      readonly reason: ConflictReason;
    }
  /** A leader has found that `follower` lacks entries that it had acknowledged, and sends them again. */
  | {
      readonly type: 'followerLostEntries';
      readonly term: Term;
      readonly follower: NodeId;
      readonly reason: LossReason;
    }
  | { readonly type: 'snapshotTaken'; readonly index: LogIndex }
  | { readonly type: 'snapshotInstalled'; readonly index: LogIndex; readonly leader: NodeId }
  | {
      readonly type: 'configurationChanged';
      readonly index: LogIndex;
      readonly voters: readonly NodeId[];
      readonly learners: readonly NodeId[];
    }
  | ({ readonly type: 'transferStarted' } & Handover)
  | ({ readonly type: 'transferStarted'; readonly reason: TransferReason } & Handover)
  | ({ readonly type: 'transferFailed' } & Handover);
