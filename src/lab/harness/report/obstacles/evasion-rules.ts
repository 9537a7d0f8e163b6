/**
 * The lab aims its trials by the four messages of Figure 2, and judges them by the `Done` lines. These rules notice a
 * node that does its work by other means, or whose messages contradict its `Done` lines. A mistake could hide there.
 */

import { type AppendEntriesBody, isCustomBody, type LabEntry } from '../../cluster/protocol.ts';
import { snapshotIndexOf } from '../../cluster/snapshots.ts';
import type { LabNodeState, LabTurn } from '../../cluster/state.ts';
import { isSameLabEntry, sharedLength } from '../../judge/entries.ts';
import { renamingIn } from '../rules/renamed-messages.ts';
import { grantsVote, type PaperRule, type Slip, sentOfType, termInLog } from '../rules/rule.ts';
import type { Arrivals } from './arrivals.ts';

export interface Finding extends Pick<PaperRule, 'rule'>, Pick<Slip, 'violation'> {}

interface EvasionRule extends Pick<PaperRule, 'rule'> {
  readonly check: (turn: LabTurn, arrivals: Arrivals) => string | null | false;
}

const namesRule =
  'The lab aims its trials by the messages RequestVote, RequestVoteReply, AppendEntries and AppendEntriesReply. They must have these names, and their standard fields must carry all votes, entries and confirmations. Your own fields can stay. §5.1';
const doneRule =
  'The lab judges a node by its Done lines. They must report the role, the term, the log and the commitIndex on which the node acts. §5.1';

const electionRules: readonly EvasionRule[] = [
  {
    rule: namesRule,
    check: (turn, arrivals) => {
      const types = renamingIn(turn, arrivals);
      if (types) return `uses ${types[0]} in place of ${types[1]}`;
      const { body } = turn.input;
      return isCustomBody(body) && grantsVote(turn) && `uses ${body.type} in place of RequestVote`;
    },
  },
  {
    rule: namesRule,
    check: ({ before, after }, arrivals) => {
      const isNew = before.role !== 'leader' || before.currentTerm !== after.currentTerm;
      if (after.role !== 'leader' || !isNew) return null;
      return (
        2 * (arrivals.votersOf(after).size + 1) <= arrivals.ids.length &&
        `leads term ${after.currentTerm}, but in that term it has not had a RequestVoteReply with voteGranted from a majority`
      );
    },
  },
  {
    rule: doneRule,
    check: (turn) => {
      const { before, after } = turn;
      if (after.currentTerm < before.currentTerm)
        return `reported term ${after.currentTerm} after term ${before.currentTerm}`;
      const leads = (term: number) =>
        [before, after].some(({ role, currentTerm }) => role === 'leader' && currentTerm === term);
      const term = sentOfType(turn, 'AppendEntries').find(({ body }) => !leads(body.term))?.body
        .term;
      return (
        term !== undefined &&
        `sent AppendEntries of term ${term}, but reported that it is a ${after.role} in term ${after.currentTerm}`
      );
    },
  },
];

/** Counts the leading entries that the node has at the indexes after `prevLogIndex`. */
function heldCount(
  { log }: LabNodeState,
  prevLogIndex: number,
  entries: readonly LabEntry[],
): number {
  const at = entries.findIndex((entry, i) => !isSameLabEntry(entry, log[prevLogIndex + i]));
  return at < 0 ? entries.length : at;
}

/** Returns the highest index that the replies to a request confirm, or 0. A library may reply again once it has synced. */
function confirmedIn(turn: LabTurn, { prevLogIndex, entries }: AppendEntriesBody): number {
  const replies = sentOfType(turn, 'AppendEntriesReply').filter(({ body }) => body.success);
  return Math.max(
    0,
    ...replies.map(({ body }) => body.matchIndex ?? prevLogIndex + entries.length),
  );
}

const logRules: readonly EvasionRule[] = [
  {
    rule: doneRule,
    check: (turn) => {
      const states = [turn.before, turn.after];
      for (const { dest, body } of sentOfType(turn, 'AppendEntries')) {
        const { prevLogIndex, entries, leaderCommit } = body;
        if (states.every((node) => heldCount(node, prevLogIndex, entries) < entries.length))
          return `sent ${dest} entries that are not those after prevLogIndex ${prevLogIndex} in the log that it has reported`;
        if (states.every(({ commitIndex }) => commitIndex < leaderCommit))
          return `sent ${dest} leaderCommit ${leaderCommit}, but reported commitIndex ${turn.after.commitIndex}`;
      }
      return null;
    },
  },
  {
    rule: doneRule,
    check: (turn) => {
      const { input, after } = turn;
      const { body } = input;
      if (after.lastApplied > after.log.length)
        return `reported lastApplied ${after.lastApplied}, but a log that ends at index ${after.log.length}`;
      if (body.type !== 'AppendEntries' || body.term !== after.currentTerm) return null;
      const confirmed = confirmedIn(turn, body);
      if (confirmed === 0) return null;
      const held = heldCount(after, body.prevLogIndex, body.entries);
      const heldTo = held < body.entries.length ? body.prevLogIndex + held : after.log.length;
      return (
        confirmed > heldTo &&
        `confirmed index ${confirmed}, but has not reported the leader's entry at index ${heldTo + 1}`
      );
    },
  },
  {
    rule: namesRule,
    check: ({ before, after }, arrivals) => {
      if (after.log === before.log || after.role === 'leader') return null;
      const from = Math.max(sharedLength(after.log, before.log), snapshotIndexOf(after));
      const at = after.log.findIndex((entry, i) => i >= from && !arrivals.knows(after.id, entry));
      return (
        at >= 0 &&
        `stored an entry at index ${at + 1} that was not among the entries of any AppendEntries that reached it`
      );
    },
  },
  {
    rule: 'A follower stores the entries that arrive, also if the lab has cut the message short. It confirms them at once, in an AppendEntriesReply with success. Its matchIndex is prevLogIndex plus the number of entries that arrived. §5.3',
    check: (turn, { isNewestAndCut }) => {
      const { input, before, after } = turn;
      const { body } = input;
      if (body.type !== 'AppendEntries' || body.term < before.currentTerm) return null;
      const { prevLogIndex, prevLogTerm, entries } = body;
      const lacks = (node: LabNodeState) => heldCount(node, prevLogIndex, entries) < entries.length;
      // A library may answer a request from before its commitIndex with that index alone, as etcd's does.
      const fits =
        termInLog(before, prevLogIndex) === prevLogTerm && prevLogIndex >= before.commitIndex;
      if (!lacks(before)) return null;
      if (lacks(after))
        return (
          fits && isNewestAndCut && 'did not store the entries of a message that was cut short'
        );
      const end = prevLogIndex + entries.length;
      return (
        confirmedIn(turn, body) < end &&
        `stored entries up to index ${end}, and did not confirm them`
      );
    },
  },
  {
    rule: 'A leader takes the reply to a message that the lab has cut short like any other. It confirms the entries up to its matchIndex. §5.3',
    check: ({ input: { src, body }, after }, { answersLatestCut, hasCommittedPart, ids }) => {
      // Among at most three nodes, one reply makes a majority.
      if (!answersLatestCut || !hasCommittedPart || ids.length > 3 || after.role !== 'leader')
        return null;
      if (body.type !== 'AppendEntriesReply' || !body.success || body.term !== after.currentTerm)
        return null;
      const index = body.matchIndex ?? 0;
      return (
        index > after.commitIndex &&
        termInLog(after, index) === after.currentTerm &&
        `did not commit index ${index} when ${src} confirmed it in reply to a cut message, although it has committed at once on another reply`
      );
    },
  },
];

const allRules = [...electionRules, ...logRules];

export function evasionIn(turn: LabTurn, arrivals: Arrivals, testsLogs: boolean): Finding | null {
  for (const { rule, check } of testsLogs ? allRules : electionRules) {
    const violation = check(turn, arrivals);
    if (violation) return { rule, violation };
  }
  return null;
}
