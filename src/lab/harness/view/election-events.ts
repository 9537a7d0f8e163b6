/** Derives the events for role changes and votes from a node's handling of one input. */

import { logEndsText, nodeId } from '../../../core/control/index.ts';
import type { LogEnds, Term, VoteRefusal } from '../../../core/raft/index.ts';
import { isPaperBody, type RequestVoteBody } from '../cluster/protocol.ts';
import type { LabNodeState } from '../cluster/state.ts';
import { type LabEvent, occasionText, type SeenTurn, standardEvent } from './lab-event.ts';

export function electionEvents(turn: SeenTurn): LabEvent[] {
  const { before, after } = turn;
  const isNew = before.role !== after.role || before.currentTerm !== after.currentTerm;
  const vote = voteEvent(turn);
  // A follower's `votedFor` event already shows its new term, so that needs no `becameFollower` event.
  const isImplied = before.role === 'follower' && vote?.event === 'votedFor';
  const hasNewLeader = after.leaderId !== null && after.leaderId !== before.leaderId;
  const follows = after.role === 'follower' && (hasNewLeader || (isNew && !isImplied));
  return [
    isNew && before.role === 'candidate' && defeatEvent(turn),
    isNew && before.role === 'leader' && stepDownEvent(turn),
    follows && followerEvent(turn),
    vote,
    isNew && after.role === 'candidate' && candidateEvent(turn),
    isNew && after.role === 'leader' && leaderEvent(turn),
  ].flatMap((event) => event || []);
}

function higherTermOf({ input: { src, body }, before }: SeenTurn) {
  if (!isPaperBody(body) || body.term <= before.currentTerm) return null;
  return { type: 'higherTerm', term: body.term as Term, from: nodeId(src) } as const;
}

function defeatEvent(turn: SeenTurn): LabEvent | null {
  const { before, after, traffic } = turn;
  const term = before.currentTerm as Term;
  if (after.role === 'leader' && after.currentTerm === term) return null;
  const tally = traffic.tallyOf(before);
  if (tally.granted.length < tally.needed) {
    const reason = { type: 'tooFewVotes', ...tally } as const;
    return standardEvent(turn, { type: 'electionFailed', term, reason });
  }
  const text = `${after.id} did not become leader of term ${term}, although it had ${votesText(turn, before)}`;
  return { event: 'electionFailed', term, text };
}

function stepDownEvent(turn: SeenTurn): LabEvent {
  const term = turn.before.currentTerm as Term;
  const reason = higherTermOf(turn);
  if (reason) return standardEvent(turn, { type: 'steppedDown', term, reason });
  const text = `${turn.after.id} stepped down as leader of term ${term}, ${occasionText(turn)}`;
  return { event: 'steppedDown', term, text };
}

/** Builds the `becameFollower` event. It names the leader only if the node reports the optional `leaderId`. */
function followerEvent(turn: SeenTurn): LabEvent {
  const { id, currentTerm: term, leaderId } = turn.after;
  const { src, body } = turn.input;
  if (body.type === 'AppendEntries' && leaderId === src) {
    const leader = nodeId(src);
    const reason = { type: 'leaderHeard', leader } as const;
    return standardEvent(turn, { type: 'becameFollower', term: term as Term, leader, reason });
  }
  const text = `${id} is a follower in term ${term}, ${occasionText(turn)}`;
  return { event: 'becameFollower', term, leader: null, text };
}

/**
 * Builds the `becameCandidate` event. Its text says that the election timer expired, not that the leader was silent,
 * because a buggy node may have heard the leader and failed to reset its timer.
 */
function candidateEvent(turn: SeenTurn): LabEvent {
  const { before, after, input, atMs } = turn;
  const seen = { event: 'becameCandidate', term: after.currentTerm } as const;
  const vote = after.votedFor === after.id ? ' and votes for itself' : '';
  const what = `${after.id} is a candidate in term ${seen.term}${vote}`;
  if (input.body.type !== 'ElectionTimeout')
    return { ...seen, text: `${what}, ${occasionText(turn)}` };
  if (atMs < (before.timerDueMs ?? 0)) {
    const text = `${what}: its election timer was made to expire`;
    return { ...seen, reason: { type: 'timerForced' }, text };
  }
  const timeoutMs = Math.round(before.electionTimerMs ?? 0);
  const text = `${what}: its election timer of ${timeoutMs} ms expired`;
  return { ...seen, reason: { type: 'electionTimeout', timeoutMs }, text };
}

function leaderEvent(turn: SeenTurn): LabEvent {
  const { after, traffic } = turn;
  const term = after.currentTerm as Term;
  const tally = traffic.tallyOf(after);
  if (tally.granted.length >= tally.needed) {
    const reason = { type: 'majority', ...tally } as const;
    return standardEvent(turn, { type: 'becameLeader', term, reason });
  }
  const text = `${after.id} calls itself leader of term ${term}, with ${votesText(turn, after)} in that term`;
  return { event: 'becameLeader', term, text };
}

function votesText({ traffic, nodes }: SeenTurn, node: LabNodeState): string {
  const count = traffic.tallyOf(node).granted.length;
  return `${count} ${count === 1 ? 'vote' : 'votes'} of ${nodes.length}`;
}

function voteEvent(turn: SeenTurn): LabEvent | null {
  const { src, body: request } = turn.input;
  if (request.type !== 'RequestVote') return null;
  const [isGranted] = turn.sent.flatMap(({ dest, body }) =>
    dest === src && body.type === 'RequestVoteReply' ? [body.voteGranted] : [],
  );
  if (isGranted === undefined) return null;
  const vote = { term: request.term as Term, candidate: nodeId(src) };
  const ends = logEndsOf(turn.before, request);
  const refusal = refusalDue(turn, request, ends);
  const { id, currentTerm } = turn.after;
  if (!isGranted) {
    if (refusal) return standardEvent(turn, { type: 'voteRefused', ...vote, reason: refusal });
    const text = `${id} refused ${src} its vote in term ${vote.term}`;
    return { event: 'voteRefused', ...vote, text };
  }
  const objection = objectionTo(turn, request, refusal);
  const reason = { type: 'logUpToDate', ...ends } as const;
  const text = `${id} voted for ${src} in term ${vote.term}, although ${objection}`;
  const seen: LabEvent = objection
    ? { event: 'votedFor', ...vote, text }
    : standardEvent(turn, { type: 'votedFor', ...vote, reason });
  // Report the voter's current term, as the UIs expect. It may differ from the term in the RequestVote.
  return { ...seen, term: currentTerm };
}

function logEndsOf({ log }: LabNodeState, request: RequestVoteBody): LogEnds {
  return {
    lastLogIndex: log.length,
    lastLogTerm: log.at(-1)?.term ?? 0,
    candidateLastLogIndex: request.lastLogIndex,
    candidateLastLogTerm: request.lastLogTerm,
  } as LogEnds;
}

/** Returns why the Raft paper's Figure 2 requires the node to refuse this vote, or null if it does not. */
function refusalDue(
  { before, input }: SeenTurn,
  { term }: RequestVoteBody,
  ends: LogEnds,
): VoteRefusal | null {
  const { currentTerm, votedFor } = before;
  if (term < currentTerm) return { type: 'staleTerm', currentTerm: currentTerm as Term };
  if (term === currentTerm && votedFor !== null && votedFor !== input.src) {
    return { type: 'votedAlready', votedFor: nodeId(votedFor) };
  }
  const lead =
    ends.lastLogTerm - ends.candidateLastLogTerm || ends.lastLogIndex - ends.candidateLastLogIndex;
  return lead > 0 ? { type: 'logBehind', ...ends } : null;
}

/** Returns why the node should have refused a vote that it granted, such as an earlier vote it forgot, or null. */
function objectionTo(
  { input: { src }, after, traffic }: SeenTurn,
  { term }: RequestVoteBody,
  refusal: VoteRefusal | null,
): string | null {
  if (refusal?.type === 'staleTerm') return `it was in term ${refusal.currentTerm} already`;
  if (refusal?.type === 'logBehind') return logEndsText(src, refusal);
  const earlier = refusal?.type === 'votedAlready' ? refusal.votedFor : traffic.votedForIn(term);
  if (earlier === null || earlier === src) return null;
  return `it had voted for ${earlier === after.id ? 'itself' : earlier} in that term`;
}
