/** The rules of Figure 2 for candidates and voters. */

import { joinNames } from '../../../../core/base/index.ts';
import { asksAgain, beginsElection } from '../../cluster/candidacies.ts';
import type { RequestVoteBody } from '../../cluster/protocol.ts';
import type { LabNodeState, LabTurn } from '../../cluster/state.ts';
import {
  grantsVote,
  keepsTimer,
  majorityText,
  onInput,
  type PaperRule,
  type Slip,
  sentOfType,
  termInLog,
} from './rule.ts';
import type { RunMemory } from './run-memory.ts';
import { reusesTimeout } from './timeout-rules.ts';

/** A node counts as stuck after it has sent this many more PreVotes without an election. */
const vainPollsMin = 3;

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

/** Blames the start of an election that was won too soon, if only the votes of earlier elections explain the win. */
function keptVotes(turn: LabTurn, memory: RunMemory): Slip | false {
  const { id, currentTerm } = turn.after;
  const start = memory.lastTurn(turn, beginsElection);
  const replies = memory.turns
    .slice(0, turn.number)
    .filter(
      ({ input: { dest, body } }) =>
        dest === id && body.type === 'RequestVoteReply' && !memory.isPreVote(body),
    );
  const voters = memory.votersOf(id, currentTerm);
  const isMiscounted =
    replies.filter(({ number }) => number > (start?.number ?? 0)).length >= voters.length;
  if (!start || isMiscounted || 2 * voters.length >= memory.nodes) return false;
  const earlier = new Set(replies.flatMap(({ before }) => memory.votersOf(id, before.currentTerm)));
  const kept = [...earlier].filter((voter) => !voters.includes(voter));
  const violation = `began the election of term ${currentTerm}, and won it as if the earlier votes of ${joinNames(kept)} still counted`;
  return voters.length + kept.length >= memory.majority && { turn: start, violation };
}

/** If this turn's input grants a PreVote, returns the turn that asked for it. */
function grantedPoll(turn: LabTurn, memory: RunMemory): LabTurn | undefined {
  const { body } = turn.input;
  const isGrant = body.type === 'RequestVoteReply' && body.voteGranted && memory.isPreVote(body);
  const answer = isGrant && memory.senderOf(turn);
  return answer ? memory.senderOf(answer) : undefined;
}

const startRule =
  'When its election timer fires, a node increments currentTerm, becomes a candidate, votes for itself and sends RequestVote to all others.';

const timerRule =
  'A node restarts its election timer when it grants a vote, but not when it refuses one. Otherwise a candidate that cannot win holds back one that can. §5.2';

export const electionRules: readonly PaperRule[] = [
  {
    rule: 'A node sets its election timer when it starts. §5.2',
    leadsTo: ['noTimer'],
    check: onInput('Init', (_, { after }) => {
      if (after.electionTimerMs !== null) return null;
      return 'started without setting its election timer';
    }),
  },
  {
    rule: `${startRule} §5.2`,
    leadsTo: ['twoLeaders', 'noLeader'],
    check: (turn, memory) => {
      const { input, before, after } = turn;
      if (sentOfType(turn, 'RequestVote').every(({ body }) => memory.isPreVote(body))) return null;
      if (
        input.body.type === 'ElectionTimeout' &&
        after.currentTerm === before.currentTerm &&
        !asksAgain(turn, memory.preVotes)
      )
        return `began an election without leaving term ${after.currentTerm}`;
      if (after.role === 'follower') return 'asked for votes as a follower';
      return after.votedFor !== after.id && 'asked for votes without voting for itself';
    },
  },
  {
    rule: `${startRule} §5.2`,
    leadsTo: ['noLeader'],
    needsHarm: true,
    check: (turn, { turns, preVotes }) =>
      asksAgain(turn, preVotes) &&
      !turns.some((other) => other.before.role === 'candidate' && beginsElection(other)) &&
      `asked for votes again without leaving term ${turn.after.currentTerm}`,
  },
  {
    rule: `${startRule} §5.2`,
    leadsTo: ['noLeader'],
    needsHarm: true,
    // Such a request passes for a PreVote, but nobody answers it, and no election follows.
    check: (turn, { sentTypes, preVotes, end }) =>
      preVotes.has(turn) &&
      end.every(({ currentTerm }) => currentTerm === 0) &&
      !sentTypes.has('RequestVoteReply') &&
      'asked for votes, but never leaves term 0',
  },
  {
    rule: `${startRule} It must not wait for the real clock, because the lab simulates time. §5.2`,
    leadsTo: ['noCampaign'],
    needsHarm: true,
    check: onInput('ElectionTimeout', (_, { after, sent }) => {
      if (sent.length > 0 || after.role === 'leader') return null;
      return after.role === 'follower'
        ? 'is still a follower after its election timer fired'
        : 'asked nobody for a vote';
    }),
  },
  {
    rule: "RequestVote carries the candidate's id, and the index and the term of its last entry. §5.4.1",
    leadsTo: ['unfitLeader', 'noLeader'],
    misleads: true,
    check: (turn) => {
      const { id, log } = turn.after;
      for (const { body } of sentOfType(turn, 'RequestVote')) {
        if (body.candidateId !== id) return `sent RequestVote with candidateId ${body.candidateId}`;
        if (
          body.lastLogIndex !== log.length ||
          body.lastLogTerm !== termInLog(turn.after, log.length)
        )
          return `sent lastLogIndex ${body.lastLogIndex} and lastLogTerm ${body.lastLogTerm}, but its log ${ownLogEnd(turn.after)}`;
      }
      return null;
    },
  },
  {
    rule: 'A node refuses a request from an earlier term than its own. §5.1',
    leadsTo: ['twoLeaders', 'unfitLeader'],
    check: onInput('RequestVote', ({ term }, turn) => {
      if (term >= turn.before.currentTerm || !grantsVote(turn)) return null;
      return `is in term ${turn.before.currentTerm}, and voted for a candidate of term ${term}`;
    }),
  },
  {
    rule: 'A node votes for at most one candidate in a term. votedFor is cleared only when the term rises. §5.2',
    leadsTo: ['twoLeaders'],
    check: (turn, memory) => {
      const { input, before, after } = turn;
      const { currentTerm: term } = after;
      if (memory.inputType === 'RequestVote' && grantsVote(turn)) {
        const earlier = memory.inTerm(after.id, term).vote ?? input.src;
        if (earlier !== input.src)
          return `voted for ${input.src} in term ${term}, although its vote in that term was for ${earlier}`;
        if (after.votedFor !== input.src)
          return `voted for ${input.src} without noting it in votedFor`;
      }
      const hasForgotten =
        term === before.currentTerm && before.votedFor !== null && after.votedFor === null;
      if (!hasForgotten) return null;
      return `forgot its vote for ${before.votedFor}, although it is still in term ${term}`;
    },
  },
  {
    rule: 'A vote holds for one term. A node that moves to a later term clears votedFor, whichever message it learns that term from. §5.2',
    leadsTo: ['noLeader'],
    check: ({ input, before, after }) => {
      const { id, role, currentTerm, votedFor } = after;
      if (currentTerm <= before.currentTerm || votedFor !== before.votedFor) return null;
      // The node may vote for the same one again: for itself as it stands, or for the sender of a request.
      const isCastAgain =
        votedFor === id
          ? role !== 'follower'
          : votedFor === input.src && !input.body.type.endsWith('Reply');
      if (votedFor === null || isCastAgain) return null;
      return `moved to term ${currentTerm}, but kept its vote for ${votedFor} from term ${before.currentTerm}`;
    },
  },
  {
    rule: 'A node votes only for a candidate whose log is at least as up to date as its own: the later last term wins, and with equal terms the longer log. §5.4.1',
    leadsTo: ['unfitLeader'],
    check: onInput('RequestVote', (request, turn) => {
      if (!grantsVote(turn) || !isBehind(request, turn.before)) return null;
      return `voted for ${turn.input.src}, whose log ${logEnd(request.lastLogIndex, request.lastLogTerm)}, although its own ${ownLogEnd(turn.before)}`;
    }),
  },
  {
    rule: "A node grants its vote if it has not voted for another in that term, and the candidate's log is at least as up to date. A new term clears votedFor. §5.2",
    leadsTo: ['noLeader'],
    check: onInput('RequestVote', (request, turn, { withLeader }) => {
      const { before, input } = turn;
      if (withLeader.has(before.id)) return null;
      const isFree =
        request.term > before.currentTerm ||
        (request.term === before.currentTerm && before.votedFor === null);
      if (!isFree || isBehind(request, before) || grantsVote(turn)) return null;
      if (turn.after.votedFor === input.src)
        return `noted a vote for ${input.src}, but sent it no RequestVoteReply with voteGranted`;
      return `did not vote for ${input.src} in term ${request.term}, although its vote was free, ${input.src}'s log ${logEnd(request.lastLogIndex, request.lastLogTerm)}, and its own ${ownLogEnd(before)}`;
    }),
  },
  {
    rule: 'A node without a leader grants a PreVote if it would give that candidate its vote in the next term: the later last term wins, and with equal terms the longer log. §5.4.1',
    leadsTo: ['noLeader'],
    needsHarm: true,
    check: (turn, memory) => {
      const { input, before } = turn;
      const { src, body } = input;
      if (body.type !== 'RequestVote' || memory.inputType !== 'PreVote') return null;
      if (sentOfType(turn, 'RequestVoteReply').length === 0) return null;
      const term = memory.senderOf(turn)?.after.currentTerm ?? 0;
      if (memory.withLeader.has(before.id) || term < before.currentTerm) return null;
      if (isBehind(body, before) || memory.turnsFrom(turn).some(grantsVote)) return null;
      return `refused the PreVote of ${src}, whose log ${logEnd(body.lastLogIndex, body.lastLogTerm)}, although its own ${ownLogEnd(before)}`;
    },
  },
  {
    rule: 'A node whose PreVote a majority grants increments currentTerm, and begins an election. §5.2',
    leadsTo: ['noLeader'],
    needsHarm: true,
    check: (turn, memory) => {
      const poll = grantedPoll(turn, memory);
      const later = poll ? memory.turnsFrom(turn) : [];
      // The run may end before the node has acted, or a leader may turn up.
      if (!poll || later.some(beginsElection)) return null;
      if (later.filter((one) => memory.preVotes.has(one)).length < vainPollsMin) return null;
      const grants = memory
        .turnsFrom(poll)
        .filter((one) => one.number <= turn.number && grantedPoll(one, memory) === poll);
      const voters = [...new Set([turn.after.id, ...grants.map(({ input }) => input.src)])].sort();
      if (voters.length < memory.majority) return null;
      return `has the PreVotes of ${joinNames(voters)}, but never leaves term ${turn.after.currentTerm}`;
    },
  },
  {
    rule: 'A candidate wins with the votes of a majority. Each voter counts once, and only a vote of the current term counts. §5.2',
    leadsTo: ['twoLeaders', 'unfitLeader'],
    tracesTo: keptVotes,
    check: ({ before, after }, memory) => {
      const isNew = before.role !== 'leader' || before.currentTerm !== after.currentTerm;
      if (after.role !== 'leader' || !isNew) return null;
      const voters = memory.votersOf(after.id, after.currentTerm);
      if (voters.length >= memory.majority) return null;
      return `leads term ${after.currentTerm} with the votes of ${joinNames(voters)} alone, and ${majorityText(memory)}`;
    },
  },
  {
    rule: 'A candidate with the votes of a majority, its own included, becomes leader. §5.2',
    leadsTo: ['noLeader'],
    check: ({ after: { id, role, currentTerm } }, memory) => {
      if (role !== 'candidate') return null;
      // With PreVote, a candidate gives up its election at a timeout, but stays in the term.
      const { voters, hasTimedOut } = memory.inTerm(id, currentTerm);
      if (hasTimedOut || voters.size + 1 < memory.majority) return null;
      return `has the votes of ${joinNames(memory.votersOf(id, currentTerm))} in term ${currentTerm}, and is still a candidate, although ${majorityText(memory)}`;
    },
  },
  {
    rule: timerRule,
    leadsTo: ['noCampaign'],
    check: onInput('RequestVote', (_, turn, memory) => {
      const { input, before, after } = turn;
      // Many correct nodes, such as etcd, restart the timer at every change of term or role.
      const isSame = before.currentTerm === after.currentTerm && before.role === after.role;
      if (!grantsVote(turn))
        return (
          isSame &&
          before.timerDueMs !== after.timerDueMs &&
          `did not vote for ${input.src}, but restarted its election timer`
        );
      if (before.votedFor === after.votedFor || !keepsTimer(turn, memory)) return null;
      return `voted for ${input.src}, and did not restart its election timer`;
    }),
  },
  {
    rule: timerRule,
    leadsTo: ['noCampaign'],
    needsHarm: true,
    check: onInput(
      'RequestVote',
      (_, turn, memory) =>
        !grantsVote(turn) &&
        !reusesTimeout(turn.input.src, memory) &&
        turn.before.timerDueMs !== turn.after.timerDueMs &&
        `did not vote for ${turn.input.src}, but restarted its election timer`,
    ),
  },
];
