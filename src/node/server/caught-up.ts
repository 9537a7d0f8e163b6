import type { RaftState } from '../../core/raft/index.js';

/** True when a node has applied an entry of the present term, and all that it knows to be committed. */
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
