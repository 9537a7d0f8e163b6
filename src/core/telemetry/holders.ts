/** Determines which voters store the entries that a leader has committed. */

import type { NodeId, RaftState } from '../raft/index.ts';

/** Returns the voters that hold everything up to commitIndex on disk, as far as the leader knows. */
export function holdersOf(raft: Readonly<RaftState>): NodeId[] {
  const { id, leadership, commitIndex, durable, configuration } = raft;
  if (!leadership) return [];
  return configuration.voters.filter((voter) => {
    const matchIndex =
      voter === id ? durable.lastIndex : leadership.progress.get(voter)?.matchIndex;
    return (matchIndex ?? 0) >= commitIndex;
  });
}
