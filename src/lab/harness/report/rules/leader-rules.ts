/** The Raft paper's rules for leaders (Figure 2) and for replies to clients (section 8). */

import { joinNames } from '../../../../core/base/index.js';
import type { AppendEntriesBody } from '../../cluster/protocol.js';
import type { LabNodeState, LabTurn } from '../../cluster/state.js';
import { isSameLabEntry, labCommandText, sharedLength } from '../../judge/entries.js';
import { servedClients } from '../../judge/safety-judge.js';
import { onInput, type PaperRule, sentBodies, termInLog } from './rule.js';

/** A leader counts as stuck after this many rejections of one prevLogIndex. A few are normal when replies are late. */
const refusalsMax = 20;

function fitsLog(request: AppendEntriesBody, leader: LabNodeState): boolean {
  const { prevLogIndex, prevLogTerm, entries } = request;
  return (
    termInLog(leader, prevLogIndex) === prevLogTerm &&
    entries.every((entry, at) => isSameLabEntry(entry, leader.log[prevLogIndex + at]))
  );
}

function hasCommitted({ before, after }: LabTurn): boolean {
  return after.role === 'leader' && after.commitIndex > before.commitIndex;
}

/** Returns the entries whose clients were just sent a success reply, with the value in each reply. */
function acknowledged({ sent, after }: LabTurn) {
  return sent.flatMap(({ dest, body }) => {
    if (body.type !== 'ClientReply' || !body.ok) return [];
    const at = after.log.findIndex(({ command }) => command?.client === dest);
    const entry = after.log[at];
    return entry ? { index: at + 1, entry, value: body.value ?? null } : [];
  });
}

function valueBefore({ log }: LabNodeState, index: number, key: string): string | null {
  const writes = log
    .slice(0, index)
    .flatMap(({ command }) => (command?.op === 'set' && command.key === key ? command.value : []));
  return writes.at(-1) ?? null;
}

/** Returns the clients that were just sent a success reply for a command that is not in the node's log. */
function servedWithoutEntry(turn: LabTurn): string[] {
  const logged = turn.after.log.map(({ command }) => command?.client);
  return servedClients(turn).filter((client) => !logged.includes(client));
}

const replyRule =
  'A leader answers a client after it has committed and applied the entry with its command.';
const majorityRule =
  'A leader commits an entry of its term once a majority, itself included, has confirmed it in that term.';

export const leaderRules: readonly PaperRule[] = [
  {
    rule: "Only a leader appends a client's command, in an entry of its current term. It never removes or changes its own entries.",
    section: '5.3',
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
    rule: 'Only a leader sends AppendEntries: its entries from nextIndex on, with the index and the term of the entry just before them.',
    section: '5.3',
    check: (turn) => {
      const { after } = turn;
      const requests = sentBodies(turn, 'AppendEntries');
      if (requests.length > 0 && after.role !== 'leader')
        return `sent AppendEntries as a ${after.role}`;
      const wrong = requests.find((request) => !fitsLog(request, after));
      if (!wrong) return null;
      const { dest, prevLogIndex, prevLogTerm } = wrong;
      return termInLog(after, prevLogIndex) === prevLogTerm
        ? `sent ${dest} entries that are not those after prevLogIndex ${prevLogIndex} in its own log`
        : `sent ${dest} prevLogIndex ${prevLogIndex} and prevLogTerm ${prevLogTerm}, but has no such entry in its own log`;
    },
  },
  {
    rule: "A follower's matchIndex starts at 0 in each term, and rises only to what that follower has confirmed in this term. A reply of an earlier term is ignored.",
    section: '5.3',
    check: ({ after: { id, role, currentTerm, matchIndex } }, memory) => {
      if (role !== 'leader') return null;
      const wrong = Object.entries(matchIndex).find(
        ([peer, index]) => index > 0 && !memory.holdersOf(id, currentTerm, index).includes(peer),
      );
      if (!wrong) return null;
      return `has matchIndex ${wrong[1]} for ${wrong[0]}, which ${wrong[0]} has not confirmed in term ${currentTerm}`;
    },
  },
  {
    rule: 'A leader counts copies only for an entry of its own term. Earlier entries are committed along with such an entry (Figure 8).',
    section: '5.4.2',
    check: (turn) => {
      const { commitIndex, currentTerm } = turn.after;
      const term = termInLog(turn.after, commitIndex);
      if (!hasCommitted(turn) || term === null || term === currentTerm) return null;
      return `leads term ${currentTerm}, and committed index ${commitIndex}, which is from term ${term}`;
    },
  },
  {
    rule: `${majorityRule} matchIndex starts at 0 in each term, and comes from the reply.`,
    section: '5.3',
    check: (turn, memory) => {
      const { id, commitIndex, currentTerm } = turn.after;
      const holders = memory.holdersOf(id, currentTerm, commitIndex);
      if (!hasCommitted(turn) || holders.length >= memory.majority) return null;
      return `committed index ${commitIndex}, which only ${joinNames(holders)} had confirmed in term ${currentTerm}`;
    },
  },
  {
    rule: replyRule,
    section: '5.3',
    check: (turn) => {
      const early = acknowledged(turn).find(({ index }) => index > turn.after.commitIndex);
      if (!early) return null;
      return `acknowledged ${labCommandText(early.entry.command)} before it was committed`;
    },
  },
  {
    rule: 'A leader may have been replaced without knowing it, or be too new to know what is committed. So a read goes through the log, or waits until a majority has confirmed the leader.',
    section: '8',
    check: onInput(
      'ClientRequest',
      ({ command }, turn, { majority }) =>
        majority > 1 &&
        servedClients(turn).includes(command.client) &&
        `answered ${labCommandText(command)} without asking any other node`,
    ),
  },
  {
    rule: `${replyRule} Another leader may have put a different entry at that index.`,
    section: '5.3',
    check: (turn, memory) => {
      const lost = servedWithoutEntry(turn)
        .map((client) => memory.commandOf(client))
        .find((command) => command?.op === 'set');
      return lost ? `acknowledged ${labCommandText(lost)}, which is not in its log` : null;
    },
  },
  {
    rule: 'A new leader does not know which entries are committed. It serves no read until it has committed an entry of its own term.',
    section: '8',
    check: (turn, memory) => {
      const { role, log, commitIndex, currentTerm } = turn.after;
      const [client] = servedWithoutEntry(turn);
      const isUnsure = role === 'leader' && (log[commitIndex]?.term ?? currentTerm) < currentTerm;
      if (!client || !isUnsure) return null;
      return `answered ${labCommandText(memory.commandOf(client))} before it had committed anything in term ${currentTerm}`;
    },
  },
  {
    rule: 'The state machine applies every entry once, in the order of the log, on followers too, and anew after a restart.',
    section: '5.3',
    check: (turn) => {
      for (const { index, entry, value } of acknowledged(turn)) {
        const { command } = entry;
        if (command?.op !== 'get') continue;
        const right = valueBefore(turn.after, index, command.key);
        if (value !== right)
          return `answered ${labCommandText(command)} with ${value ?? 'nothing'}, but by its log the answer is ${right ?? 'nothing'}`;
      }
      return null;
    },
  },
  {
    rule: 'A leader sends AppendEntries to every follower at each heartbeat, even without entries, so that none starts an election.',
    section: '5.2',
    isForProgress: true,
    check: onInput(
      'HeartbeatTimeout',
      (_, turn, { majority }) =>
        majority > 1 &&
        turn.after.role === 'leader' &&
        sentBodies(turn, 'AppendEntries').length === 0 &&
        'sent no heartbeat',
    ),
  },
  {
    rule: "A leader appends a client's command to its log.",
    section: '5.3',
    isForProgress: true,
    check: onInput(
      'ClientRequest',
      ({ command }, { before, after, sent }) =>
        after.role === 'leader' &&
        after.log === before.log &&
        (command.op === 'set' || sent.length === 0) &&
        `leads, and did not append ${labCommandText(command)}`,
    ),
  },
  {
    rule: "When a follower refuses AppendEntries, the leader lowers that follower's nextIndex and tries again.",
    section: '5.3',
    isForProgress: true,
    check: (turn, memory) => {
      const again = sentBodies(turn, 'AppendEntries').find(
        ({ dest, term, prevLogIndex }) =>
          memory.refusalsBy(dest, term, prevLogIndex) >= refusalsMax,
      );
      if (!again) return null;
      return `keeps sending prevLogIndex ${again.prevLogIndex} to ${again.dest}, which has refused it ${refusalsMax} times`;
    },
  },
  {
    rule: majorityRule,
    section: '5.3',
    isForProgress: true,
    check: onInput('HeartbeatTimeout', (_, { after }, memory) => {
      const { id, currentTerm, log, commitIndex } = after;
      const holders = memory.holdersOf(id, currentTerm, log.length);
      const isDue = log.at(-1)?.term === currentTerm && holders.length >= memory.majority;
      if (!isDue || commitIndex >= log.length) return null;
      return `has not committed index ${log.length}, which ${joinNames(holders)} have confirmed`;
    }),
  },
  {
    rule: replyRule,
    section: '5.3',
    isForProgress: true,
    check: (turn) => {
      const { before, after } = turn;
      const answered = acknowledged(turn).map(({ entry }) => entry);
      const silent = after.log
        .slice(before.lastApplied, after.lastApplied)
        .find(
          (entry) => entry.command && entry.term === after.currentTerm && !answered.includes(entry),
        );
      if (after.role !== 'leader' || !silent) return null;
      return `raised lastApplied to ${after.lastApplied}, and sent the client of ${labCommandText(silent.command)} no ClientReply with ok`;
    },
  },
];
