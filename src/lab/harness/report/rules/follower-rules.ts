/** The rules of Figure 2 for the receiver of AppendEntries. */

import type { AppendEntriesBody } from '../../cluster/protocol.js';
import type { LabTurn } from '../../cluster/state.js';
import { sharedLength } from '../../judge/entries.js';
import { acceptsEntries, onInput, type PaperRule, sentBodies, termInLog } from './rule.js';

function lastNewIndex({ prevLogIndex, entries }: AppendEntriesBody): number {
  return prevLogIndex + entries.length;
}

function actsOn(turn: LabTurn): boolean {
  const { before, after } = turn;
  return acceptsEntries(turn) || after.log !== before.log || after.commitIndex > before.commitIndex;
}

/** Returns the first index that the follower removed or changed without a conflict to justify it, or null. */
function needlessLoss(request: AppendEntriesBody, { before, after }: LabTurn): number | null {
  const index = sharedLength(before.log, after.log) + 1;
  if (index > before.log.length) return null;
  const conflicts = request.entries.some(({ term }, at) => {
    const place = request.prevLogIndex + 1 + at;
    return place <= index && termInLog(before, place) !== term;
  });
  const mayCut =
    index >= request.prevLogIndex &&
    termInLog(before, request.prevLogIndex) !== request.prevLogTerm;
  return conflicts || mayCut ? null : index;
}

const commitRule =
  'If leaderCommit is above commitIndex, a follower sets commitIndex to leaderCommit or the index of the last entry in the request, whichever is less.';

export const followerRules: readonly PaperRule[] = [
  {
    rule: 'A node refuses a request from an earlier term than its own.',
    section: '5.1',
    check: onInput(
      'AppendEntries',
      ({ term }, turn) =>
        term < turn.before.currentTerm &&
        actsOn(turn) &&
        `is in term ${turn.before.currentTerm}, and accepted AppendEntries of term ${term}`,
    ),
  },
  {
    rule: 'A candidate that hears from the leader of its term becomes a follower.',
    section: '5.2',
    check: onInput(
      'AppendEntries',
      ({ term }, { input, after }) =>
        term === after.currentTerm &&
        after.role === 'candidate' &&
        `heard from ${input.src}, the leader of term ${term}, and is still a candidate`,
    ),
  },
  {
    rule: 'A follower refuses AppendEntries, also an empty one, unless its log has an entry at prevLogIndex whose term is prevLogTerm.',
    section: '5.3',
    check: onInput('AppendEntries', ({ prevLogIndex, prevLogTerm }, turn) => {
      const term = termInLog(turn.before, prevLogIndex);
      const hasCommitted = turn.after.commitIndex > turn.before.commitIndex;
      if (term === prevLogTerm || !(acceptsEntries(turn) || hasCommitted)) return null;
      const own = term === null ? 'has no entry there' : `has an entry of term ${term} there`;
      return `accepted AppendEntries with prevLogIndex ${prevLogIndex} and prevLogTerm ${prevLogTerm}, although it ${own}`;
    }),
  },
  {
    rule: 'A follower removes entries only from the first one that conflicts with a new entry: same index, other term. A request may be older than the rest of its log.',
    section: '5.3',
    check: onInput('AppendEntries', (request, turn) => {
      const index = needlessLoss(request, turn);
      if (index === null) return null;
      return `removed its entries from index ${index} on, although nothing in the request conflicts with them`;
    }),
  },
  {
    rule: 'A follower stores the entries of a request at the indexes after prevLogIndex. It replaces those that conflict, and appends only those that it lacks.',
    section: '5.3',
    check: onInput('AppendEntries', (request, turn) => {
      if (!acceptsEntries(turn)) return null;
      const { before, after } = turn;
      const at = sharedLength(request.entries, after.log.slice(request.prevLogIndex));
      if (at < request.entries.length)
        return `answered with success, but does not have the leader's entry at index ${request.prevLogIndex + 1 + at}`;
      return (
        after.log.length > Math.max(before.log.length, lastNewIndex(request)) &&
        `now has ${after.log.length} entries, although the request ends at index ${lastNewIndex(request)}`
      );
    }),
  },
  {
    rule: 'If an entry conflicts with a new one, a follower removes that entry and all that follow it.',
    section: '5.3',
    check: onInput('AppendEntries', (request, { before, after }) => {
      const at = sharedLength(before.log, after.log);
      return (
        at < before.log.length &&
        after.log.length > Math.max(at, lastNewIndex(request)) &&
        `replaced its entry at index ${at + 1}, and kept its old entries after index ${lastNewIndex(request)}`
      );
    }),
  },
  {
    rule: 'A reply confirms only what the request has shown to match: matchIndex is prevLogIndex plus the number of entries that arrived.',
    section: '5.3',
    check: onInput('AppendEntries', (request, turn) => {
      const confirmations = sentBodies(turn, 'AppendEntriesReply').filter(({ success }) => success);
      const [claimed = 0] = confirmations.flatMap(({ matchIndex }) => matchIndex ?? []);
      if (claimed <= lastNewIndex(request)) return null;
      return `replied with matchIndex ${claimed} to a request that ends at index ${lastNewIndex(request)}`;
    }),
  },
  {
    rule: commitRule,
    section: '5.3',
    check: onInput(
      'AppendEntries',
      (request, { before, after }) =>
        after.commitIndex >
          Math.max(before.commitIndex, Math.min(request.leaderCommit, lastNewIndex(request))) &&
        `committed index ${after.commitIndex} on a request that has leaderCommit ${request.leaderCommit} and ends at index ${lastNewIndex(request)}`,
    ),
  },
  {
    rule: commitRule,
    section: '5.3',
    isForProgress: true,
    check: onInput(
      'AppendEntries',
      (request, turn) =>
        acceptsEntries(turn) &&
        turn.after.commitIndex < Math.min(request.leaderCommit, lastNewIndex(request)) &&
        `accepted leaderCommit ${request.leaderCommit}, and left its commitIndex at ${turn.after.commitIndex}`,
    ),
  },
  {
    rule: 'A follower restarts its election timer whenever it hears from the leader of its term.',
    section: '5.2',
    isForProgress: true,
    check: onInput(
      'AppendEntries',
      ({ term }, { atMs, input, after }) =>
        term === after.currentTerm &&
        after.timerDueMs !== atMs + (after.electionTimerMs ?? 0) &&
        `heard from the leader ${input.src}, and did not restart its election timer`,
    ),
  },
  {
    rule: 'A follower accepts AppendEntries of its term if its log matches at prevLogIndex. Every log matches at index 0.',
    section: '5.3',
    isForProgress: true,
    check: onInput(
      'AppendEntries',
      ({ term, prevLogIndex, prevLogTerm, entries }, turn) =>
        entries.length > 0 &&
        term >= turn.before.currentTerm &&
        termInLog(turn.before, prevLogIndex) === prevLogTerm &&
        !acceptsEntries(turn) &&
        `did not accept AppendEntries, although its log matches at index ${prevLogIndex}`,
    ),
  },
];
