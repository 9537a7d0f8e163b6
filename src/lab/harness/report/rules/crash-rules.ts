/**
 * Explains the turn in which a program fails, of which only the state before is known. Each rule names an input that
 * students often overlook.
 */

import { bringsSnapshot, snapshotIn, snapshotIndexOf } from '../../cluster/snapshots.ts';
import { commitRule, consistencyRule, lastNewIndex } from './follower-rules.ts';
import { nextIndexRule } from './leader-rules.ts';
import type { PaperRule } from './rule.ts';
import { coveredEntriesRule, lateSnapshotRule, sendSnapshotRule } from './snapshot-rules.ts';

/** The errors for a misspelled name. An unusual input is also the first to run the code for it, typos and all. */
const nameError =
  /is not defined|is not a function|does not exist|did you mean|This \w+ has no|NameError|AttributeError/;

function crashRule(rule: PaperRule['rule'], check: PaperRule['check']): PaperRule {
  return {
    rule,
    leadsTo: ['failingNode'],
    check: (turn, memory) =>
      !nameError.test(`${turn.fault?.text} ${turn.fault?.stderr}`) && check(turn, memory),
  };
}

export const crashRules: readonly PaperRule[] = [
  crashRule(
    nextIndexRule,
    ({ input: { src, body }, before }) =>
      body.type === 'AppendEntriesReply' &&
      !body.success &&
      body.term === before.currentTerm &&
      before.nextIndex[src] === 1 &&
      `got a refusal from ${src} when nextIndex[${src}] was already 1`,
  ),
  crashRule(
    consistencyRule,
    ({ input: { body }, before }) =>
      body.type === 'AppendEntries' &&
      body.prevLogIndex > before.log.length &&
      `failed on AppendEntries with prevLogIndex ${body.prevLogIndex}, where it has no entry`,
  ),
  crashRule(
    coveredEntriesRule,
    ({ input: { body }, before }) =>
      body.type === 'AppendEntries' &&
      body.prevLogIndex < snapshotIndexOf(before) &&
      `failed on AppendEntries with prevLogIndex ${body.prevLogIndex}, which its snapshot up to index ${snapshotIndexOf(before)} covers`,
  ),
  crashRule(
    commitRule,
    ({ input: { body }, before }) =>
      body.type === 'AppendEntries' &&
      body.leaderCommit > Math.max(lastNewIndex(body), before.log.length) &&
      `failed on AppendEntries with leaderCommit ${body.leaderCommit}, which is beyond its log and the request's entries`,
  ),
  crashRule(lateSnapshotRule, ({ input: { body }, before }) => {
    const index = bringsSnapshot(body) && snapshotIn(body)?.lastIncludedIndex;
    if (!index || index > before.lastApplied) return null;
    return `failed on a snapshot up to index ${index}, when it had applied index ${before.lastApplied}`;
  }),
  crashRule(sendSnapshotRule, ({ input: { src, body }, before }) => {
    const index = snapshotIndexOf(before);
    if (before.role !== 'leader' || index === 0) return null;
    const needsSnapshot = ([id, next]: [string, number]) =>
      body.type === 'AppendEntriesReply'
        ? id === src && !body.success && next <= index + 1
        : body.type === 'HeartbeatTimeout' && id !== before.id && next <= index;
    const peer = Object.entries(before.nextIndex).find(needsSnapshot)?.[0];
    return (
      !!peer && `failed when ${peer} needed entries that only its snapshot up to index ${index} has`
    );
  }),
  crashRule(
    'At each election that it wins, a leader sets every nextIndex to one past its last entry, and every matchIndex to 0. §5.3',
    ({ input: { body }, number, before }, memory) => {
      if (body.type !== 'RequestVoteReply' || before.role !== 'candidate') return null;
      if (memory.votersOf(before.id, before.currentTerm).length < memory.majority) return null;
      const led = memory.turns
        .slice(0, number - 1)
        .findLast(({ after }) => after.id === before.id && after.role === 'leader')?.after;
      const last = before.log.length;
      const stale = Object.entries(led?.nextIndex ?? {}).find(([, next]) => next > last + 1);
      if (!led || !stale) return null;
      return `failed as it won again. In term ${led.currentTerm}, nextIndex[${stale[0]}] was ${stale[1]}, but its log now ends at index ${last}`;
    },
  ),
];
