/**
 * Keeps the log in memory short between two snapshots: the disk has the older entries for the next life, and
 * a peer that lacks one of them gets a new snapshot. What a snapshot covers is removed in snapshot.ts.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { RaftLog } from '../log.js';
import type { RaftState } from '../state.js';
import { beforeLog, type LogIndex, minIndex } from '../types.js';
import { isInstalling } from './snapshot.js';

/** An eviction copies the list of the later entries. So it waits for this share of them, as while a long log is applied. */
const evictedShareMin = 1 / 4;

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
  // A log that is still whole stays so for longer, since people read it from its first entry on.
  const dueBytes = log.base.index === beforeLog ? evictLogBytesMin : 2 * shownBytesMin;
  maybeEvict(log, minIndex(last, matchIndexMinOf(state)), dueBytes, shownBytesMin);
  if (!state.leadership) maybeEvict(log, last, evictLogBytesMin, trailingBytesMax);
}

/** When the entries up to `last` exceed `dueBytes`, it evicts all of them but the last `keptBytes`. */
function maybeEvict(log: RaftLog, last: LogIndex, dueBytes: number, keptBytes: number): void {
  if (last <= log.base.index) return;
  const laterBytes = log.bytesAfter(last);
  if (log.bytes - laterBytes <= Math.max(dueBytes, laterBytes * evictedShareMin)) return;
  log.compactTo(log.baseAt(log.trailingBaseIndex(last, keptBytes)));
}

/** Returns the last entry that all other members hold. A follower knows only what its leader has told. */
export function matchIndexMinOf({ leadership, following, log }: Readonly<RaftState>): LogIndex {
  if (!leadership) return following?.matchIndexMin ?? beforeLog;
  let lowest = log.lastIndex;
  for (const { matchIndex } of leadership.progress.values()) lowest = minIndex(lowest, matchIndex);
  return lowest;
}
