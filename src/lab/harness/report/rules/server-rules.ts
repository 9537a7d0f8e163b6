/** The rules of Figure 2 for all servers: terms, the disk and the state machine. */

import { isCustomBody, isPaperBody } from '../../cluster/protocol.ts';
import { snapshotIndexOf } from '../../cluster/snapshots.ts';
import type { LabTurn } from '../../cluster/state.ts';
import { sharedLength } from '../../judge/entries.ts';
import type { HarmLink } from './harm-links.ts';
import { acceptsEntries, grantsVote, type PaperRule } from './rule.ts';
import type { RunMemory } from './run-memory.ts';

function needsUnsavedEntry(turn: LabTurn, memory: RunMemory): boolean {
  const { id, role, currentTerm, commitIndex, log, disk } = turn.after;
  const { body } = turn.input;
  const saved = sharedLength(log, disk.log);
  if (saved === log.length) return false;
  if (body.type === 'AppendEntries')
    return acceptsEntries(turn) && saved < body.prevLogIndex + body.entries.length;
  // A leader needs an entry on disk only when it counts its own copy. It may send the entry earlier.
  if (role !== 'leader' || !memory.hasCommitted || commitIndex <= saved) return false;
  return memory.holdersOf(id, currentTerm, commitIndex).length <= memory.majority;
}

/** The rule applies only if a restart loses the field, so a node needs no disk in the stages without restarts. */
function diskRule(field: 'currentTerm' | 'votedFor' | 'log', leadsTo: HarmLink[]): PaperRule {
  const nameOf = ({ after }: LabTurn) =>
    field === 'log' ? 'its log' : `${field} (${after[field]})`;
  return {
    rule: 'currentTerm, votedFor and the log are written to disk before a node answers or relies on them. §5.2',
    leadsTo,
    tracesTo: (turn, memory) => {
      const changed = memory.lastTurn(turn, ({ before, after }) => before[field] !== after[field]);
      const violation = `changed ${nameOf(turn)} without persisting it, relied on it afterwards, and is restarted later`;
      return changed !== turn && changed && { turn: changed, violation };
    },
    check: (turn, memory) => {
      const { after, sent } = turn;
      const saved = after.disk[field];
      if (!memory.hasRestart || after[field] === null || after[field] === saved) return null;
      const speaks = sent.some(({ body }) => isPaperBody(body) && !memory.isPreVote(body));
      const relies = field === 'log' ? needsUnsavedEntry(turn, memory) : speaks;
      if (!relies || memory.nextTurn(turn, 'Init')?.before[field] !== saved) return null;
      return `relied on ${nameOf(turn)} without persisting it, and is restarted later`;
    },
  };
}

export const serverRules: readonly PaperRule[] = [
  {
    rule: 'A node that sees a higher term, in a request or in a reply, takes that term and becomes a follower. §5.1',
    leadsTo: ['twoLeaders', 'unfitLeader', 'oldLeader', 'noLeader'],
    check: (turn, memory) => {
      const { input, before, after } = turn;
      const { body } = input;
      if (!isPaperBody(body) || body.term <= before.currentTerm || memory.isPreVote(body))
        return null;
      const saw = `saw term ${body.term} in ${body.type}`;
      if (after.currentTerm >= body.term)
        return after.role !== 'follower' && `${saw}, and is a ${after.role} afterwards`;
      // A node that has a leader may disregard candidates (section 6 of the paper).
      const isSticky = body.type === 'RequestVote' && memory.withLeader.has(after.id);
      return (!isSticky || grantsVote(turn)) && `${saw}, and stayed in term ${after.currentTerm}`;
    },
  },
  {
    rule: 'currentTerm only ever rises. §5.1',
    leadsTo: ['oldLeader', 'noLeader'],
    check: ({ before, after }) =>
      after.currentTerm < before.currentTerm &&
      `went back from term ${before.currentTerm} to term ${after.currentTerm}`,
  },
  {
    rule: "Every request and reply carries its sender's currentTerm, after any update. §5.1",
    leadsTo: ['twoLeaders', 'wrongCount', 'noLeader', 'noService'],
    misleads: true,
    check: ({ sent, after }, memory) => {
      for (const { body } of sent) {
        if (isPaperBody(body) && body.term !== after.currentTerm && !memory.isPreVote(body))
          return `is in term ${after.currentTerm}, and sent ${body.type} with term ${body.term}`;
      }
      return null;
    },
  },
  {
    rule: 'After a restart, a node continues with the currentTerm, votedFor and log that it had persisted. §5.2',
    leadsTo: ['twoLeaders', 'wrongEntry'],
    check: ({ input, before, after }) => {
      if (input.body.type !== 'Init') return null;
      if (after.log.length < before.log.length)
        return 'discarded entries of its log when it started';
      const isSameTerm = after.currentTerm === before.currentTerm;
      return (
        isSameTerm && after.votedFor !== before.votedFor && 'changed its votedFor when it started'
      );
    },
  },
  {
    rule: 'commitIndex starts at 0, or at an index known to be committed, because the log on disk may hold entries that were never committed. §5.3',
    leadsTo: ['wrongCommit'],
    check: ({ input: { body }, before, after }, { hasCommitted }) => {
      if (!hasCommitted || before.role === 'leader' || after.role === 'leader') return null;
      if (body.type === 'AppendEntries' || isCustomBody(body)) return null;
      if (after.commitIndex <= snapshotIndexOf(after)) return null;
      return `set commitIndex to ${after.commitIndex} on ${body.type}, without word from a leader`;
    },
  },
  diskRule('currentTerm', ['twoLeaders', 'oldLeader']),
  diskRule('votedFor', ['twoLeaders']),
  diskRule('log', ['wrongEntry', 'stall']),
  {
    rule: 'commitIndex only ever rises, as long as a node runs. §5.3',
    leadsTo: ['stuckCommit', 'failingNode'],
    check: ({ input: { body }, before, after }) =>
      after.commitIndex < before.commitIndex &&
      // Allow one harmless case: Figure 2 sets commitIndex to min(leaderCommit, index of last new entry), which lowers
      // it when an AppendEntries ends before the follower's commitIndex.
      !(body.type === 'AppendEntries' && body.leaderCommit > before.commitIndex) &&
      `lowered its commitIndex from ${before.commitIndex} to ${after.commitIndex}`,
  },
  {
    rule: 'A node applies an entry only when it is committed. §5.3',
    leadsTo: ['wrongCommit'],
    check: ({ before, after }) =>
      after.lastApplied > Math.max(before.lastApplied, after.commitIndex, snapshotIndexOf(after)) &&
      `applied index ${after.lastApplied} while its commitIndex is ${after.commitIndex}`,
  },
  {
    rule: 'While commitIndex is above lastApplied, a node applies the next entry. §5.3',
    leadsTo: ['stuckApply', 'noService'],
    needsHarm: true,
    tracesTo: (turn, memory) => {
      const { commitIndex } = turn.before;
      const commit = memory.lastTurn(turn, ({ before }) => before.commitIndex < commitIndex);
      return commit && { turn: commit };
    },
    check: (turn, memory) => {
      const { commitIndex } = turn.before;
      if (turn.after.lastApplied >= commitIndex) return null;
      // A node may put the work off until the next heartbeat.
      const next = memory.nextTurn(turn, 'HeartbeatTimeout', 'AppendEntries') ?? turn;
      return (
        next.after.lastApplied === turn.after.lastApplied &&
        `has committed index ${commitIndex}, but its lastApplied is still ${turn.after.lastApplied}`
      );
    },
  },
];

/** The rules for each role describe the worst of these departures better, so this one is checked last. */
export const earlierTermRule: PaperRule = {
  rule: "A request or reply from an earlier term changes neither a node's role nor its election timer. §5.1",
  leadsTo: ['noCampaign'],
  check: ({ input: { src, body }, before, after }, memory) => {
    if (!isPaperBody(body) || body.term >= before.currentTerm || memory.isPreVote(body))
      return null;
    const on = `on ${src}'s ${body.type} of term ${body.term}, although it was in term ${before.currentTerm}`;
    if (before.role !== after.role) return `became a ${after.role} ${on}`;
    return before.timerDueMs !== after.timerDueMs && `restarted its election timer ${on}`;
  },
};
