/** Raft's two comparisons of logs, the consistency check and the vote, as the nodes' messages and events show them. */

import { unreachable } from '../../../core/base/index.ts';
import {
  type ClusterEvent,
  type ClusterView,
  leaderOf,
  type MessageNote,
  type NodeId,
  type NodeView,
  type RawEvent,
} from '../../../core/control/index.ts';
import { reportedTerm } from '../log-facts.ts';
import { messagesInFlight } from './message-kinds.ts';

type VoteReason = Extract<RawEvent, { type: 'votedFor' | 'voteRefused' }>['reason'];

/** One node's request to another, which compares an entry of each log. */
export interface Comparison {
  readonly type: 'AppendEntries' | 'RequestVote';
  readonly from: NodeId;
  readonly to: NodeId;
  /** The sender's entry, and the prefix of the two fields that carry it, as in prevLogIndex and prevLogTerm. */
  readonly sent: { readonly name: string; readonly index: number; readonly term: number };
  /** The index in the receiver's log. Null if the entry that was compared has since been deleted. */
  readonly index: number | null;
  /** Null until the request has arrived. */
  readonly verdict: Verdict | null;
}

interface Verdict {
  readonly isYes: boolean;
  /** Such as `✗ rejects`. */
  readonly text: string;
  readonly reason: string;
}

/** One voter's answer, as the candidate knows it: null until the answer has arrived. */
export interface Vote {
  readonly voter: NodeId;
  readonly isYes: boolean | null;
}

/** Returns the check of the leader's latest AppendEntries to a node, or null if none can reach it. */
export function consistencyCheckOf(view: ClusterView, { id, report }: NodeView): Comparison | null {
  const from = leaderOf(view)?.id;
  const request = latestMessage(view, 'AppendEntries', from, id);
  if (!request || request.isLost) return null;
  const { prevLogIndex: index = 0, prevLogTerm: term = 0 } = request.fields ?? {};
  const own = reportedTerm(report, index);
  const isInSnapshot = index < (report?.firstLogIndex ?? 0);
  const isYes = own === term || isInSnapshot;
  const reply = latestMessage(view, 'AppendEntriesReply', id, from);
  // Until the receiver has written to its disk, its latest reply is still that to an earlier request.
  const isAnswered =
    !request.isInFlight && reply?.term === request.term && reply.fields?.success === isYes;
  const found = own === null ? `it has no entry ${index}` : `its entry ${index} has term ${own}`;
  const covered = index === 0 ? 'no entry comes before' : `its snapshot covers entry ${index}`;
  const reason = isInSnapshot ? covered : found;
  const verdict = isAnswered ? { isYes, text: isYes ? '✓ accepts' : '✗ rejects', reason } : null;
  const sent = { name: 'prevLog', index, term };
  return { type: 'AppendEntries', from: request.from, to: id, sent, index, verdict };
}

/** Returns what a voter compares for a candidate in its current term, or null if no request can reach it. */
export function voteCheckOf(
  view: ClusterView,
  candidate: NodeView,
  voter: NodeView,
): Comparison | null {
  const decision = decisionOf(view, candidate, voter.id);
  const request = latestMessage(view, 'RequestVote', candidate.id, voter.id);
  if (!decision && !request?.isInFlight) return null;
  const reason = decision?.reason as VoteReason | undefined;
  const ends = reason && 'lastLogTerm' in reason ? reason : null;
  const { lastLogIndex = 0, lastLogTerm = 0 } = ends ?? voter.report ?? {};
  const sent = {
    name: 'lastLog',
    index: ends?.candidateLastLogIndex ?? request?.fields?.lastLogIndex ?? 0,
    term: ends?.candidateLastLogTerm ?? request?.fields?.lastLogTerm ?? 0,
  };
  const isYes = decision?.event === 'votedFor';
  const text = isYes ? '✓ votes yes' : '✗ votes no';
  const verdict = reason ? { isYes, text, reason: voteReasonText(voter.id, reason) } : null;
  const index = reportedTerm(voter.report, lastLogIndex) === lastLogTerm ? lastLogIndex : null;
  return { type: 'RequestVote', from: candidate.id, to: voter.id, sent, index, verdict };
}

/** Returns a vote for each voter in a node's current term. Empty unless the node has campaigned in it. */
export function votesFor(view: ClusterView, candidate: NodeView): Vote[] {
  const { id, report } = candidate;
  if (report?.votedFor !== id) return [];
  return report.voters.map((voter) => {
    if (voter === id) return { voter, isYes: true };
    const decision = decisionOf(view, candidate, voter);
    const reply = latestMessage(view, 'RequestVoteReply', voter, id);
    const hasArrived = decision && !reply?.isInFlight && !reply?.isLost;
    return { voter, isYes: hasArrived ? decision.event === 'votedFor' : null };
  });
}

function decisionOf(
  { events }: ClusterView,
  { id, report }: NodeView,
  voter: NodeId,
): ClusterEvent | undefined {
  return events
    .filter(({ event }) => event === 'votedFor' || event === 'voteRefused')
    .find(
      ({ node, candidate, term }) => node === voter && candidate === id && term === report?.term,
    );
}

function latestMessage(
  view: ClusterView,
  type: MessageNote['type'],
  from: NodeId | undefined,
  to: NodeId | undefined,
): (MessageNote & { readonly isInFlight: boolean }) | undefined {
  const fits = (one: MessageNote) => one.type === type && one.from === from && one.to === to;
  const inFlight = messagesInFlight(view).find(fits);
  const message = inFlight ?? view.notes.findLast(fits);
  return message && { ...message, isInFlight: message === inFlight };
}

function voteReasonText(voter: NodeId, reason: VoteReason): string {
  switch (reason.type) {
    case 'logUpToDate':
    case 'logBehind':
      return logEndsText(reason);
    case 'votedAlready':
      return `it voted for ${reason.votedFor === voter ? 'itself' : reason.votedFor}`;
    case 'staleTerm':
      return `it is in term ${reason.currentTerm}`;
    case 'leaderAlive':
      return 'it still has a leader';
    default:
      return unreachable(reason);
  }
}

function logEndsText(ends: Extract<VoteReason, { lastLogTerm: number }>): string {
  const [term, asked] = [ends.lastLogTerm, ends.candidateLastLogTerm];
  if (term !== asked) return `own last term ${term} ${term < asked ? '<' : '>'} ${asked}`;
  const lead = ends.lastLogIndex - ends.candidateLastLogIndex;
  if (lead === 0) return 'same last entry';
  return `own log is ${lead > 0 ? 'longer' : 'shorter'}`;
}
