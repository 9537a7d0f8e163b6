/** The Raft paper's rules for leaders (Figure 2) and for replies to clients (section 8). */

import { joinNames } from '../../../../core/base/index.ts';
import type { LabCommand } from '../../cluster/protocol.ts';
import type { LabTurn } from '../../cluster/state.ts';
import {
  firstCopyIndex,
  isSameLabEntry,
  labCommandText,
  sharedLength,
} from '../../judge/entries.ts';
import { servedClients } from '../../judge/safety-judge.ts';
import { majorityText, onInput, type PaperRule, sentOfType, termInLog } from './rule.ts';
import type { RunMemory } from './run-memory.ts';

/** A leader counts as stuck after this many rejections of one prevLogIndex. A few are normal when replies are late. */
export const refusalsMax = 20;

/** Returns the last command that the node has just answered with success, although no node has committed it. */
function servedUncommitted({ sent }: LabTurn, memory: RunMemory, op: LabCommand['op']) {
  for (const { dest, body } of sent.toReversed()) {
    if (body.type !== 'ClientReply' || !body.ok || memory.committedClients.has(dest)) continue;
    const request = memory.requests.get(dest);
    if (request?.op === op) return request;
  }
  return null;
}

/** A leader may still answer a read that was confirmed in an earlier term, or while it was a follower. */
function hasLedSince({ before }: Pick<LabTurn, 'before'>, { after }: LabTurn): boolean {
  return (
    before.role === 'leader' && after.role === 'leader' && before.currentTerm === after.currentTerm
  );
}

/** Returns a follower whose matchIndex is above what it has confirmed to this leader, and that matchIndex. */
function unconfirmedMatch({ after }: LabTurn, memory: RunMemory): [string, number] | undefined {
  if (after.role !== 'leader') return undefined;
  const { matches } = memory.inTerm(after.id, after.currentTerm);
  return Object.entries(after.matchIndex).find(
    ([peer, index]) => peer !== after.id && index > (matches.get(peer) ?? 0),
  );
}

function unconfirmedText(turn: LabTurn, memory: RunMemory): string | false {
  const [peer, index] = unconfirmedMatch(turn, memory) ?? [];
  return (
    !!peer &&
    `has matchIndex ${index} for ${peer}, which ${peer} has not confirmed in term ${turn.after.currentTerm}`
  );
}

const replyRule =
  'A leader answers a client after it has committed and applied the entry with its command. Until then, another leader may put a different entry at that index. §5.3';
const majorityRule =
  'A leader commits an entry of its term once a majority, itself included, has confirmed it in that term. §5.3';

export const nextIndexRule =
  'nextIndex never falls below 1, the index of the first entry. A refusal may come late or twice, and lowers it only down to matchIndex + 1. §5.3';

export const leaderRules: readonly PaperRule[] = [
  {
    rule: "Only a leader appends a client's command, in an entry of its current term. It never removes or changes its own entries. §5.3",
    leadsTo: ['wrongEntry', 'noService'],
    check: ({ input, before, after }) => {
      const isChanged = sharedLength(before.log, after.log) < before.log.length;
      if (before.role === 'leader' && after.role === 'leader' && isChanged)
        return 'changed its own log as leader';
      const added = after.log[before.log.length];
      if (input.body.type !== 'ClientRequest' || !added) return null;
      if (after.role !== 'leader') return `appended a client's command as a ${after.role}`;
      if (added.term === after.currentTerm) return null;
      return `appended an entry of term ${added.term} in term ${after.currentTerm}`;
    },
  },
  {
    rule: 'Only a leader sends AppendEntries: its entries from nextIndex on, with the index and the term of the entry just before them, and its commitIndex. §5.3',
    leadsTo: ['wrongEntry', 'wrongRequest', 'crash', 'noService', 'failingNode', 'spoiledLog'],
    misleads: true,
    check: (turn) => {
      const { before, after } = turn;
      for (const { dest, body } of sentOfType(turn, 'AppendEntries')) {
        const { prevLogIndex, prevLogTerm, entries, leaderCommit } = body;
        const hasLed = before.role === 'leader' && before.currentTerm === body.term;
        if (after.role !== 'leader' && !hasLed) return `sent AppendEntries as a ${after.role}`;
        if (termInLog(after, prevLogIndex) !== prevLogTerm)
          return `sent ${dest} prevLogIndex ${prevLogIndex} and prevLogTerm ${prevLogTerm}, but has no such entry in its own log`;
        if (!entries.every((entry, at) => isSameLabEntry(entry, after.log[prevLogIndex + at])))
          return `sent ${dest} entries that are not those after prevLogIndex ${prevLogIndex} in its own log`;
        if (leaderCommit > after.commitIndex)
          return `sent ${dest} leaderCommit ${leaderCommit}, but its commitIndex is ${after.commitIndex}`;
      }
      return null;
    },
  },
  {
    rule: "AppendEntries carries the leader's own id, so that followers can redirect clients. §5.1",
    leadsTo: [],
    check: (turn) => {
      const wrong = sentOfType(turn, 'AppendEntries').find(
        ({ body }) => body.leaderId !== turn.after.id,
      );
      return !!wrong && `sent ${wrong.dest} leaderId ${wrong.body.leaderId}`;
    },
  },
  {
    rule: nextIndexRule,
    leadsTo: ['failingNode', 'crash'],
    needsHarm: true,
    check: ({ after: { id: self, nextIndex } }) => {
      const peer = Object.keys(nextIndex).find((id) => id !== self && nextIndex[id] === 0);
      return peer !== undefined && `set nextIndex[${peer}] to 0`;
    },
  },
  {
    rule: "A follower's matchIndex starts at 0 in each term, and rises only to what that follower has confirmed in this term. A reply of an earlier term is ignored. §5.3",
    leadsTo: ['wrongCount', 'noService', 'failingNode'],
    tracesTo: (turn, memory) => {
      const [peer = '', index] = unconfirmedMatch(turn, memory) ?? [];
      const raised = memory.lastTurn(
        turn,
        ({ before }) => before.role !== 'leader' || before.matchIndex[peer] !== index,
      );
      return raised && { turn: raised };
    },
    check: unconfirmedText,
  },
  {
    rule: 'A leader counts copies only for an entry of its own term. Earlier entries are committed along with such an entry (Figure 8). §5.4.2',
    leadsTo: ['wrongCommit'],
    check: ({ after }, memory) => {
      const { id, role, commitIndex, currentTerm } = after;
      if (role !== 'leader' || !memory.hasCommitted) return null;
      const term = termInLog(after, commitIndex);
      if (term === null || term === currentTerm) return null;
      if (memory.holdersOf(id, currentTerm, commitIndex).length === memory.nodes) return null;
      return `leads term ${currentTerm}, and committed index ${commitIndex}, which is from term ${term}`;
    },
  },
  {
    rule: majorityRule,
    leadsTo: ['wrongCommit'],
    check: ({ after }, memory) => {
      const { id, role, commitIndex, currentTerm } = after;
      if (role !== 'leader' || !memory.hasCommitted) return null;
      const holders = memory.holdersOf(id, currentTerm, commitIndex);
      if (holders.length >= memory.majority) return null;
      return `committed index ${commitIndex}, which only ${joinNames(holders)} had confirmed in term ${currentTerm}, and ${majorityText(memory)}`;
    },
  },
  {
    rule: replyRule,
    leadsTo: ['lostWrite', 'wrongRead'],
    check: (turn, memory) => {
      const early = servedUncommitted(turn, memory, 'set');
      if (!early) return null;
      const isLogged = turn.after.log.some(({ command }) => command?.client === early.client);
      return `acknowledged ${labCommandText(early)}${isLogged ? ' before it was committed' : ', which is not in its log'}`;
    },
  },
  {
    rule: 'A leader may have been replaced without knowing it, or be too new to know what is committed. So a read goes through the log, or waits until the leader has committed in its term and a majority has confirmed it. A reply to a request from before the read confirms nothing. A lease is not enough, because a clock may stand still while the others run on. §8',
    leadsTo: ['staleRead'],
    check: (turn, memory) => {
      const read = servedUncommitted(turn, memory, 'get');
      if (!read) return null;
      const { id, currentTerm } = turn.after;
      const asked = [...memory.inTerm(id, currentTerm).answered.values()];
      const confirmations = 1 + asked.filter((number) => number >= read.number).length;
      // Half of the nodes are enough to rule out another leader. A follower may pass on its leader's answer.
      if (hasLedSince(read, turn) ? 2 * confirmations >= memory.nodes : read.number < turn.number)
        return null;
      const answered = `answered ${labCommandText(read)}`;
      if (read.number === turn.number) return `${answered} without waiting for any other node`;
      return `${answered} before a majority of the ${memory.nodes} nodes had replied to requests that it sent after the read arrived`;
    },
  },
  {
    rule: 'A new leader does not know which entries are committed. It serves no read until it has committed an entry of its own term. §8',
    leadsTo: ['staleRead'],
    check: (turn, memory) => {
      const { role, log, commitIndex, currentTerm } = turn.after;
      const isUnsure = role === 'leader' && (log[commitIndex]?.term ?? currentTerm) < currentTerm;
      const read = isUnsure && servedUncommitted(turn, memory, 'get');
      return (
        read &&
        hasLedSince(read, turn) &&
        `answered ${labCommandText(read)} before it had committed an entry of term ${currentTerm}`
      );
    },
  },
  {
    rule: 'A leader sends AppendEntries to every follower at each heartbeat, even without entries, so that none starts an election. §5.2',
    leadsTo: ['noLeader', 'noService'],
    needsHarm: true,
    check: onInput('HeartbeatTimeout', (_, turn, memory) => {
      if (turn.after.role !== 'leader' || turn.sent.length > 0) return null;
      return memory.nextTurn(turn, 'HeartbeatTimeout')?.sent.length === 0 && 'sent no heartbeat';
    }),
  },
  {
    rule: 'A client repeats its request because it has no reply. The leader answers it again, although the command takes effect only once. §8',
    leadsTo: ['unansweredRetry'],
    needsHarm: true,
    tracesTo: (turn, memory) => {
      const { body } = turn.input;
      if (body.type !== 'ClientRequest') return false;
      const applies = ({ before, after }: LabTurn) =>
        after.log
          .slice(Math.max(before.lastApplied, turn.after.log.length - 1), after.lastApplied)
          .some(({ command }) => command?.client === body.command.client);
      const applied = memory.turnsFrom(turn).find(applies);
      const violation = `applied the repeated ${labCommandText(body.command)}, and sent the client no ClientReply with ok`;
      return applied && { turn: applied, violation };
    },
    check: onInput('ClientRequest', ({ command }, { number, after }, { requests, turns }) => {
      if (after.role !== 'leader' || requests.get(command.client)?.number === number) return null;
      const later = turns.slice(number - 1);
      if (later.some((turn) => servedClients(turn).includes(command.client))) return null;
      return `got ${labCommandText(command)} again, and sent the client no ClientReply with ok`;
    }),
  },
  {
    rule: "A leader appends a client's command to its log. §5.3",
    leadsTo: ['stuckLog'],
    needsHarm: true,
    check: onInput('ClientRequest', ({ command }, { before, after }) => {
      if (after.role !== 'leader' || after.log !== before.log || command.op !== 'set') return null;
      if (firstCopyIndex(after.log, command.client) > 0) return null;
      return `leads, and did not append ${labCommandText(command)}`;
    }),
  },
  {
    rule: majorityRule,
    leadsTo: ['stuckCommit', 'noService'],
    needsHarm: true,
    check: (turn, memory) => {
      const { id, role, currentTerm, log, commitIndex } = turn.after;
      const isConfirmation = memory.inputType === 'AppendEntriesReply' || memory.nodes === 1;
      if (!isConfirmation || role !== 'leader' || commitIndex >= log.length) return null;
      const holders = memory.holdersOf(id, currentTerm, log.length);
      if (log.at(-1)?.term !== currentTerm || holders.length < memory.majority) return null;
      // A leader may put the commit off until its next heartbeat.
      const next = memory.nextTurn(turn, 'HeartbeatTimeout');
      const later = next && memory.nextTurn(next, 'HeartbeatTimeout');
      if (!later || later.after.commitIndex >= log.length) return null;
      return `has not committed index ${log.length}, which ${joinNames(holders)} have confirmed, although ${majorityText(memory)}`;
    },
  },
  {
    rule: replyRule,
    leadsTo: ['noService'],
    needsHarm: true,
    check: ({ before, after }, { turns }) => {
      if (after.role !== 'leader') return null;
      for (const { term, command } of after.log.slice(before.lastApplied, after.lastApplied)) {
        if (!command || term !== after.currentTerm) continue;
        if (!turns.some((turn) => servedClients(turn).includes(command.client)))
          return `raised lastApplied to ${after.lastApplied}, and sent the client of ${labCommandText(command)} no ClientReply with ok`;
      }
      return null;
    },
  },
];
