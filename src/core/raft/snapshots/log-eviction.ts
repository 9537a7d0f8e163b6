/**
 * Evicts old entries from the in-memory log between snapshots. They stay on disk for restarts, and a peer that needs
 * one is sent a new snapshot. Compaction after a snapshot is in snapshot.ts.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 *
 * Reading evicted entries back from disk would need a second code path for lagging followers, and would add reads just
 * when the disk is busiest. Taking snapshots more often would save as much memory as eviction does, but would lower
 * throughput.
 */

import type { RaftLog } from '../log.ts';
import type { RaftState } from '../state.ts';
import { beforeLog, type LogIndex, minIndex } from '../types.ts';
import { isInstalling } from './snapshot.ts';

/**
 * Evicting log entries from memory copies the entries that remain. To make that copy worthwhile, eviction waits until
 * the bytes to free reach about this fraction of the bytes that remain.
 */
const evictedShareMin = 1 / 4;

/**
 * Evicts entries that are applied and durable. Entries that all members hold are evicted early, before the garbage
 * collector copies them. A leader keeps the rest until its next snapshot (5.1). A follower keeps only the most recent,
 * in case it becomes leader.
 *
 * Must run before `drainReady` hands out committed entries, because the caller may hand some back unapplied.
 */
export function maybeEvictEntries(state: RaftState): void {
  const { log, staging, options, lastApplied, durable } = state;
  // Do not evict while a snapshot is being written: installing it needs the entries from its index on.
  if (staging !== null || isInstalling(state)) return;
  const { shownBytesMin, evictLogBytesMin, trailingBytesMax } = options;
  // Use a higher threshold for the first eviction, so that users can inspect a small log from entry 1.
  const dueBytes = log.base.index === beforeLog ? evictLogBytesMin : 2 * shownBytesMin;
  if (log.bytes <= Math.min(dueBytes, evictLogBytesMin)) return;
  const last = minIndex(lastApplied, durable.lastIndex);
  maybeEvict(log, minIndex(last, matchIndexMinOf(state)), dueBytes, shownBytesMin);
  if (!state.leadership) maybeEvict(log, last, evictLogBytesMin, trailingBytesMax);
}

/** If the entries up to `last` exceed `dueBytes`, evicts all but the newest `keptBytes` of them. */
function maybeEvict(log: RaftLog, last: LogIndex, dueBytes: number, keptBytes: number): void {
  if (last <= log.base.index) return;
  const laterBytes = log.bytesAfter(last);
  if (log.bytes - laterBytes <= Math.max(dueBytes, laterBytes * evictedShareMin)) return;
  log.compactTo(log.baseAt(log.trailingBaseIndex(last, keptBytes)));
}

/** Returns the highest index that all other members hold. A follower uses the value reported by its leader. */
export function matchIndexMinOf({ leadership, following, log }: Readonly<RaftState>): LogIndex {
  if (!leadership) return following?.matchIndexMin ?? beforeLog;
  let lowest = log.lastIndex;
  for (const { matchIndex } of leadership.progress.values()) lowest = minIndex(lowest, matchIndex);
  return lowest;
}
