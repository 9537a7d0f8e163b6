/**
 * Detects changes in the Raft state that a node reports. It runs after every turn of the event loop,
 * even for heartbeats, so it avoids the cost of building a report (node-report.ts).
 */

import type { RaftState } from '../../../core/raft/index.js';

export class RaftChanges {
  #seen: readonly unknown[] = [];

  /** Returns true when the state has changed since the last call. Election timers do not count. */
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
  ];
  if (!leadership) return shown;
  for (const [peer, { nextIndex, matchIndex, mode }] of leadership.progress) {
    shown.push(peer, nextIndex, matchIndex, mode);
  }
  return shown;
}
