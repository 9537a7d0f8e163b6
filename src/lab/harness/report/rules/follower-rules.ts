/** The rules of Figure 2 for the receiver of AppendEntries. */

import type { AppendEntriesBody } from '../../cluster/protocol.ts';
import { snapshotIndexOf } from '../../cluster/snapshots.ts';
import type { LabTurn } from '../../cluster/state.ts';
import { sharedLength } from '../../judge/entries.ts';
import { refusalsMax } from './leader-rules.ts';
import {
  acceptsEntries,
  keepsTimer,
  onInput,
  type PaperRule,
  sentOfType,
  termInLog,
} from './rule.ts';

export function lastNewIndex({ prevLogIndex, entries }: AppendEntriesBody): number {
  return prevLogIndex + entries.length;
}

function commitLimit(request: AppendEntriesBody): number {
  return Math.min(request.leaderCommit, lastNewIndex(request));
}

/** Whether the follower accepted all of a request. It may confirm less, as etcd does for one below its commitIndex. */
function confirmsAll(request: AppendEntriesBody, turn: LabTurn): boolean {
  const reply = sentOfType(turn, 'AppendEntriesReply')[0]?.body;
  const confirmsOnly = (index: number) =>
    reply?.matchIndex === index && request.prevLogIndex < index && index < lastNewIndex(request);
  return (
    acceptsEntries(turn) &&
    ![turn.after.commitIndex, snapshotIndexOf(turn.after)].some(confirmsOnly)
  );
}

/** Says how a follower acted on AppendEntries, which it may do even though it refuses the request. */
function actionOn(turn: LabTurn, hasCommitted: boolean): string | false {
  const { before, after } = turn;
  if (acceptsEntries(turn)) return 'accepted';
  if (hasCommitted) return `raised commitIndex to ${after.commitIndex} on`;
  return sharedLength(after.log, before.log) < after.log.length && 'stored the entries of';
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

function needlessRefusal(
  { term, prevLogIndex, prevLogTerm }: AppendEntriesBody,
  turn: LabTurn,
): string | null {
  if (term < turn.before.currentTerm || prevLogIndex < snapshotIndexOf(turn.before)) return null;
  if (termInLog(turn.before, prevLogIndex) !== prevLogTerm || acceptsEntries(turn)) return null;
  return `did not accept AppendEntries, although its log matches at index ${prevLogIndex}`;
}

const acceptRule =
  'A follower accepts AppendEntries of its term if its log matches at prevLogIndex. Every log matches at index 0. §5.3';

export const consistencyRule =
  'A follower refuses AppendEntries, also an empty one, unless its log has an entry at prevLogIndex whose term is prevLogTerm. It stores and commits nothing from a request that it refuses. §5.3';

const matchIndexRule =
  'A reply confirms only what the request has shown to match: matchIndex is prevLogIndex plus the number of entries that arrived. §5.3';

export const commitRule =
  'If leaderCommit is above commitIndex, a follower sets commitIndex to leaderCommit or the index of the last entry in the request, whichever is less. §5.3';

export const followerRules: readonly PaperRule[] = [
  {
    rule: 'A node refuses a request from an earlier term than its own. §5.1',
    leadsTo: ['wrongEntry', 'wrongCount'],
    check: onInput('AppendEntries', ({ term }, turn, { hasCommitted }) => {
      const own = turn.before.currentTerm;
      const action = term < own && actionOn(turn, hasCommitted);
      return action && `is in term ${own}, and ${action} AppendEntries of term ${term}`;
    }),
  },
  {
    rule: 'A candidate that hears from the leader of its term becomes a follower. §5.2',
    leadsTo: ['noLeader'],
    check: onInput('AppendEntries', ({ term }, { input, after }) => {
      if (term !== after.currentTerm || after.role !== 'candidate') return null;
      return `heard from ${input.src}, the leader of term ${term}, and is still a candidate`;
    }),
  },
  {
    rule: consistencyRule,
    leadsTo: ['wrongEntry', 'wrongCount', 'wrongCommit', 'divergedLog', 'stuckLog'],
    check: onInput('AppendEntries', ({ prevLogIndex, prevLogTerm }, turn, { hasCommitted }) => {
      const term = termInLog(turn.before, prevLogIndex);
      const action = term !== prevLogTerm && actionOn(turn, hasCommitted);
      if (!action) return null;
      const own = term === null ? 'has no entry there' : `has an entry of term ${term} there`;
      return `${action} AppendEntries with prevLogIndex ${prevLogIndex} and prevLogTerm ${prevLogTerm}, although it ${own}`;
    }),
  },
  {
    rule: 'A follower removes entries only from the first one that conflicts with a new entry: same index, other term. A request may be older than the rest of its log. §5.3',
    leadsTo: ['wrongEntry', 'unrepairedLog'],
    check: onInput('AppendEntries', (request, turn) => {
      const index = needlessLoss(request, turn);
      if (index === null) return null;
      return `removed its entries from index ${index} on, although nothing in the request conflicts with them`;
    }),
  },
  {
    rule: 'A follower stores the entries of a request at the indexes after prevLogIndex. It replaces those that conflict, and appends only those that it lacks. §5.3',
    leadsTo: ['wrongEntry', 'wrongCount', 'divergedLog', 'stuckLog'],
    check: onInput('AppendEntries', (request, turn) => {
      if (!confirmsAll(request, turn)) return null;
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
    rule: 'If an entry conflicts with a new one, a follower removes that entry and all that follow it. §5.3',
    leadsTo: ['wrongEntry', 'divergedLog'],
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
    rule: matchIndexRule,
    leadsTo: ['wrongCount', 'crash', 'divergedLog', 'noService'],
    misleads: true,
    check: onInput('AppendEntries', (request, turn, memory) => {
      const reply = sentOfType(turn, 'AppendEntriesReply')[0]?.body;
      const known = Math.max(lastNewIndex(request), memory.knownMatch(turn));
      if (!reply?.success || (reply.matchIndex ?? 0) <= known) return null;
      return `replied with matchIndex ${reply.matchIndex} to a request that ends at index ${lastNewIndex(request)}`;
    }),
  },
  {
    rule: matchIndexRule,
    leadsTo: ['stall'],
    needsHarm: true,
    check: onInput('AppendEntries', (request, turn) => {
      const claimed = sentOfType(turn, 'AppendEntriesReply')[0]?.body.matchIndex;
      if (typeof claimed !== 'number' || claimed >= lastNewIndex(request)) return null;
      return (
        confirmsAll(request, turn) &&
        `replied with matchIndex ${claimed} to a request that ends at index ${lastNewIndex(request)}`
      );
    }),
  },
  {
    rule: commitRule,
    leadsTo: ['wrongCommit'],
    check: onInput('AppendEntries', (request, { after }, { hasCommitted }) => {
      if (!hasCommitted || after.commitIndex <= commitLimit(request)) return null;
      return `committed index ${after.commitIndex} on a request that has leaderCommit ${request.leaderCommit} and ends at index ${lastNewIndex(request)}`;
    }),
  },
  {
    rule: commitRule,
    leadsTo: ['stuckCommit'],
    check: onInput('AppendEntries', (request, turn) => {
      if (!confirmsAll(request, turn) || turn.after.commitIndex >= commitLimit(request))
        return null;
      if (request.prevLogIndex < snapshotIndexOf(turn.before)) return null;
      return `accepted a request that commits index ${commitLimit(request)}, but its commitIndex is ${turn.after.commitIndex}`;
    }),
  },
  {
    rule: 'A follower restarts its election timer whenever it hears from the leader of its term. §5.2',
    leadsTo: ['noLeader'],
    check: onInput('AppendEntries', ({ term }, turn, memory) => {
      if (term !== turn.after.currentTerm || !keepsTimer(turn, memory)) return null;
      return `heard from the leader ${turn.input.src}, and did not restart its election timer`;
    }),
  },
  {
    rule: acceptRule,
    leadsTo: ['stuckLog', 'noService'],
    misleads: true,
    check: onInput(
      'AppendEntries',
      (request, turn) => request.entries.length > 0 && needlessRefusal(request, turn),
    ),
  },
  {
    rule: acceptRule,
    leadsTo: ['noService'],
    // In the first stage, a node may answer a heartbeat as it likes.
    needsHarm: true,
    misleads: true,
    check: onInput(
      'AppendEntries',
      (request, turn) =>
        sentOfType(turn, 'AppendEntriesReply').length > 0 && needlessRefusal(request, turn),
    ),
  },
  {
    rule: 'A follower replies to every AppendEntries of its term, also to an empty one that it refuses. Only a reply tells the leader what to send next. §5.3',
    leadsTo: ['noService'],
    needsHarm: true,
    check: onInput(
      'AppendEntries',
      ({ term, prevLogIndex }, { input, number, after }, { turns }) => {
        const later = turns.slice(number - 1).filter((turn) => turn.after.id === after.id);
        if (term !== after.currentTerm || later.length < refusalsMax) return null;
        return (
          later.every(({ sent }) => sent.length === 0) &&
          `keeps getting AppendEntries with prevLogIndex ${prevLogIndex} from ${input.src}, and never replies`
        );
      },
    ),
  },
];
