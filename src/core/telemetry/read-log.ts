/** Reads a range of a node's Raft log for display. log-lines.ts formats the individual entries. */

import { entriesAskedMax, type LogAnswer, type NodeQuestion } from '../control/index.ts';
import { type LogIndex, predecessor, type RaftState } from '../raft/index.ts';
import type { Replica } from '../replica/index.ts';
import { describeEntry, entriesBetween } from './log-lines.ts';

/** Returns the entries that are asked for: the latest ones when no bounds are given. */
export function readLog(
  { raftState: raft }: Replica,
  { from, to }: Extract<NodeQuestion, { readonly type: 'log' }>,
  hideValues: boolean,
): LogAnswer {
  const last = to ?? raft.log.lastIndex;
  const first = from ?? last - entriesAskedMax + 1;
  const entries = entriesBetween(raft, first, last, entriesAskedMax).map((entry) => ({
    index: entry.index,
    term: entry.term,
    command: describeEntry(entry, hideValues),
    ...(entry.kind === 'configuration' && changeAt(raft.log, entry.index)),
    committed: entry.index <= raft.commitIndex,
    applied: entry.index <= raft.lastApplied,
  }));
  return { node: raft.id, firstLogIndex: raft.log.firstIndex, entries };
}

/** Describes the membership change at `index`, such as `+n4 learner`. Null when the members are unchanged. */
function changeAt(log: RaftState['log'], index: LogIndex): { readonly change: string } | null {
  const known = log.baseAt(predecessor(index)).configuration;
  const { voters, learners } = log.baseAt(index).configuration;
  // No entry names the first members, so a node that joined later does not know them. All of them were voters.
  const before = known.voters.length > 0 ? known : { voters, learners: [] };
  const members = [...voters, ...learners];
  const changes = [
    ...voters.filter((id) => !before.voters.includes(id)).map((id) => `+${id} voter`),
    ...learners.filter((id) => !before.learners.includes(id)).map((id) => `+${id} learner`),
    ...[...before.voters, ...before.learners]
      .filter((id) => !members.includes(id))
      .map((id) => `-${id}`),
  ];
  return changes.length > 0 ? { change: changes.join(' ') } : null;
}
