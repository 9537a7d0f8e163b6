/** The rules of Figure 2 for candidates and voters. */

import { joinNames } from '../../../../core/base/index.js';
import type { RequestVoteBody } from '../../cluster/protocol.js';
import type { LabNodeState } from '../../cluster/state.js';
import { grantsVote, onInput, type PaperRule, sentBodies, termInLog } from './rule.js';

function isBehind({ lastLogIndex, lastLogTerm }: RequestVoteBody, voter: LabNodeState): boolean {
  const ownTerm = termInLog(voter, voter.log.length) ?? 0;
  return lastLogTerm < ownTerm || (lastLogTerm === ownTerm && lastLogIndex < voter.log.length);
}

function logEnd(index: number, term: number | null): string {
  return index === 0 && term === 0 ? 'is empty' : `ends at index ${index} in term ${term}`;
}

function ownLogEnd(node: LabNodeState): string {
  return logEnd(node.log.length, termInLog(node, node.log.length));
}

const startRule =
  'When its election timer fires, a node increments currentTerm, becomes a candidate, votes for itself and sends RequestVote to all others.';

export const electionRules: readonly PaperRule[] = [
  {
    rule: 'A node sets its election timer when it starts.',
    section: '5.2',
    isForProgress: true,
    check: onInput(
      'Init',
      (_, { after }) =>
        after.electionTimerMs === null && 'started without setting its election timer',
    ),
  },
  {
    rule: startRule,
    section: '5.2',
    check: onInput('ElectionTimeout', (_, { before, after }) => {
      if (after.role === 'follower') return null;
      if (after.currentTerm === before.currentTerm)
        return `began an election without leaving term ${after.currentTerm}`;
      return after.votedFor !== after.id && 'became a candidate without voting for itself';
    }),
  },
  {
    rule: startRule,
    section: '5.2',
    isForProgress: true,
    check: onInput('ElectionTimeout', (_, turn) => {
      if (turn.after.role === 'follower')
        return 'is still a follower after its election timer fired';
      const isSilent = sentBodies(turn, 'RequestVote').length === 0;
      return turn.after.role === 'candidate' && isSilent && 'asked nobody for a vote';
    }),
  },
  {
    rule: "RequestVote carries the index and the term of the candidate's last entry.",
    section: '5.4.1',
    check: (turn) => {
      const { log } = turn.after;
      const wrong = sentBodies(turn, 'RequestVote').find(
        ({ lastLogIndex, lastLogTerm }) =>
          lastLogIndex !== log.length || lastLogTerm !== termInLog(turn.after, log.length),
      );
      if (!wrong) return null;
      return `sent lastLogIndex ${wrong.lastLogIndex} and lastLogTerm ${wrong.lastLogTerm}, but its log ${ownLogEnd(turn.after)}`;
    },
  },
  {
    rule: 'A node refuses a request from an earlier term than its own.',
    section: '5.1',
    check: onInput(
      'RequestVote',
      ({ term }, turn) =>
        term < turn.before.currentTerm &&
        grantsVote(turn) &&
        `is in term ${turn.before.currentTerm}, and voted for a candidate of term ${term}`,
    ),
  },
  {
    rule: 'A node votes for at most one candidate in a term. votedFor is cleared only when the term rises.',
    section: '5.2',
    check: (turn, memory) => {
      const { input, before, after } = turn;
      const { currentTerm: term } = after;
      const earlier = memory.voteOf(after.id, term);
      if (grantsVote(turn) && earlier !== null && earlier !== input.src) {
        return `voted for ${input.src} in term ${term}, although it had voted for ${earlier}`;
      }
      if (grantsVote(turn) && after.votedFor !== input.src)
        return `voted for ${input.src} without noting it in votedFor`;
      const hasForgotten =
        term === before.currentTerm && before.votedFor !== null && after.votedFor === null;
      if (!hasForgotten) return null;
      return `forgot its vote for ${before.votedFor}, although it is still in term ${term}`;
    },
  },
  {
    rule: 'A node votes only for a candidate whose log is at least as up to date as its own: the later last term wins, and with equal terms the longer log.',
    section: '5.4.1',
    check: onInput(
      'RequestVote',
      (request, turn) =>
        grantsVote(turn) &&
        isBehind(request, turn.before) &&
        `voted for ${turn.input.src}, whose log ${logEnd(request.lastLogIndex, request.lastLogTerm)}, although its own ${ownLogEnd(turn.before)}`,
    ),
  },
  {
    rule: "A node grants its vote if it has not voted for another in that term, and the candidate's log is at least as up to date. A new term clears votedFor.",
    section: '5.2',
    isForProgress: true,
    check: onInput('RequestVote', (request, turn) => {
      const { before, input } = turn;
      const isFree =
        request.term > before.currentTerm ||
        (request.term === before.currentTerm && before.votedFor === null);
      if (!isFree || isBehind(request, before) || grantsVote(turn)) return null;
      return `did not vote for ${input.src} in term ${request.term}, although nothing spoke against it`;
    }),
  },
  {
    rule: 'A candidate wins with the votes of a majority. Each voter counts once, and only a vote of the current term counts.',
    section: '5.2',
    check: ({ before, after }, memory) => {
      const isNew = before.role !== 'leader' || before.currentTerm !== after.currentTerm;
      const voters = memory.votersOf(after.id, after.currentTerm);
      if (after.role !== 'leader' || !isNew || voters.length >= memory.majority) return null;
      return `became leader of term ${after.currentTerm} with the votes of ${joinNames(voters)} alone, and a majority is ${memory.majority}`;
    },
  },
  {
    rule: 'A candidate with the votes of a majority, its own included, becomes leader.',
    section: '5.2',
    isForProgress: true,
    check: ({ after }, memory) => {
      const voters = memory.votersOf(after.id, after.currentTerm);
      if (after.role !== 'candidate' || voters.length < memory.majority) return null;
      return `has the votes of ${joinNames(voters)} in term ${after.currentTerm}, and is still a candidate`;
    },
  },
  {
    rule: 'Election timeouts are random, so that candidates do not split the vote again and again.',
    section: '5.2',
    isForProgress: true,
    check: onInput(
      'RequestVote',
      ({ term }, { before }, { onlyTimeoutMs }) =>
        onlyTimeoutMs !== null &&
        before.role === 'candidate' &&
        before.currentTerm === term &&
        `is a candidate in term ${term} too, because every election timeout is ${onlyTimeoutMs} ms`,
    ),
  },
];
