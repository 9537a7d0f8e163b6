/**
 * Detects whether a node's Raft state has changed and needs reporting. The check runs after every batch of inputs, even
 * heartbeats, so it compares a few fields instead of building a full report (node-report.ts).
 */

import {
  hasSlowDisk,
  ownHealthProblem,
  peerHealthProblem,
  type RaftState,
} from '../../../core/raft/index.ts';

export class RaftChanges {
  #seen: readonly unknown[] = [];

  /** True when the Raft state has changed since the last call, ignoring the election timer. */
  take(raft: Readonly<RaftState>): boolean {
    const seen = this.#seen;
    const shown = shownOf(raft);
    this.#seen = shown;
    for (let at = 0; at < shown.length; at += 1) if (shown[at] !== seen[at]) return true;
    return shown.length !== seen.length;
  }
}

function shownOf(raft: Readonly<RaftState>): unknown[] {
  const { log, leadership } = raft;
  const shown: unknown[] = [
    raft.role,
    raft.currentTerm,
    raft.votedFor,
    raft.leaderId,
    raft.commitIndex,
    raft.lastApplied,
    raft.snapshot.index,
    raft.votes.size,
    log.configuration,
    log.base.index,
    log.lastIndex,
    log.lastTerm,
    hasSlowDisk(raft),
    ownHealthProblem(raft),
  ];
  leadership?.progress.forEach(({ nextIndex, matchIndex, mode }, peer) => {
    shown.push(peer, nextIndex, matchIndex, mode, peerHealthProblem(raft, peer));
  });
  return shown;
}
