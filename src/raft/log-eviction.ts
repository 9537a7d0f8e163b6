/**
 * Keeps the log in memory short between two snapshots: the disk has the older entries for the next life, and
 * a peer that lacks one of them gets a new snapshot. What a snapshot covers is removed in snapshot.ts.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { RaftLog } from './log.js';
import { isInstalling } from './snapshot.js';
import type { RaftState } from './state.js';
import { beforeLog, type LogIndex, minIndex } from './types.js';

/**
 * Removes entries from memory that are applied and on this node's disk. Those that all members hold go soon,
 * before the garbage collector has copied them. A leader keeps the others up to the next snapshot, which bounds its
 * log (5.1). A follower keeps some of them, since it may lead next.
 *
 * It must run before a turn hands over committed entries, since the state machine may take only some of them.
 */
export function maybeEvictEntries(state: RaftState): void {
  const { log, staging, options, lastApplied, durable } = state;
  // A snapshot that is being written needs the log behind it.
  if (staging !== null || isInstalling(state)) return;
  const { shownBytesMin, evictLogBytesMin, trailingBytesMax } = options;
  const last = minIndex(lastApplied, durable.lastIndex);
  maybeEvict(log, minIndex(last, matchIndexMinOf(state)), 2 * shownBytesMin, shownBytesMin);
  if (!state.leadership) maybeEvict(log, last, evictLogBytesMin, trailingBytesMax);
}

/** When the entries up to `last` exceed `dueBytes`, it evicts all of them but the last `keptBytes`. */
function maybeEvict(log: RaftLog, last: LogIndex, dueBytes: number, keptBytes: number): void {
  if (last <= log.base.index || log.bytes - log.bytesAfter(last) <= dueBytes) return;
  log.compactTo(log.baseAt(log.trailingBaseIndex(last, keptBytes)));
}

/** Returns the last entry that all other members hold, as far as this node knows. */
export function matchIndexMinOf({ leadership, following, log }: Readonly<RaftState>): LogIndex {
  if (!leadership) return following?.matchIndexMin ?? beforeLog;
  let lowest = log.lastIndex;
  for (const { matchIndex } of leadership.progress.values()) lowest = minIndex(lowest, matchIndex);
  return lowest;
}

/** True when a peer lacks entries that neither this leader's memory nor the snapshot in force has. */
export function needsSnapshot(state: Readonly<RaftState>): boolean {
  const { leadership, log, snapshot } = state;
  if (!leadership || log.base.index <= snapshot.index) return false;
  for (const { nextIndex } of leadership.progress.values()) {
    if (nextIndex <= log.base.index) return true;
  }
  return false;
}
