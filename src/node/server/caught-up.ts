import type { RaftState } from '../../core/raft/index.js';

/** True when a node has applied an entry of the current term, and every entry that it knows to be committed. */
export function isCaughtUp({
  leaderId,
  log,
  commitIndex,
  currentTerm,
  lastApplied,
}: RaftState): boolean {
  return (
    leaderId !== null && lastApplied === commitIndex && log.termAt(commitIndex) === currentTerm
  );
}
