/**
 * Detects whether a node's Raft state has changed and needs reporting. The check runs after every batch of inputs, even
 * heartbeats, so it compares a few fields instead of building a full report (node-report.ts).
 */

import { hasSlowDisk, type RaftState } from '../../../core/raft/index.js';

export class RaftChanges {
  #seen: readonly unknown[] = [];

  /** True when the Raft state has changed since the last call, ignoring the election timer. */
  take(raft: Readonly<RaftState>): boolean {
    const [seen, shown] = [this.#seen, shownOf(raft)];
    this.#seen = shown;
    return shown.length !== seen.length || shown.some((value, at) => value !== seen[at]);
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
    raft.configuration,
    log.firstIndex,
    log.lastIndex,
    log.lastTerm,
    hasSlowDisk(raft),
  ];
  if (!leadership) return shown;
  for (const [peer, { nextIndex, matchIndex, mode }] of leadership.progress) {
    shown.push(peer, nextIndex, matchIndex, mode);
  }
  return shown;
}
