/**
 * Appends, truncates and commits, together with the bookkeeping around the log: durable indexes, events and safety
 * assertions. The log itself is in log.ts, and compaction in snapshots/snapshot.ts.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { assert, assertPresent } from '../base/index.ts';
import type { RaftLog } from './log.ts';
import type { RaftState } from './state.ts';
import { type Entry, type LogIndex, maxIndex, minIndex, predecessor, type Term } from './types.ts';

/** Appends an entry. A configuration takes effect as soon as it is in the log (4.1). */
export function appendEntry(state: RaftState, entry: Entry): void {
  state.log.append(entry);
  if (state.staging) state.staging.logGrewAtMs = state.nowMs;
  if (entry.kind === 'configuration') emitConfigurationChanged(state);
}

export function emitConfigurationChanged({ log, events }: RaftState): void {
  const { voters, learners } = log.configuration;
  events.push({ type: 'configurationChanged', index: log.configurationIndex, voters, learners });
}

/**
 * Removes the entries from `index` on, because they conflict with the leader's log (3.5), which has
 * an entry of `newTerm` at `index`.
 * @throws {LetoError} LETO_ASSERTION when one of them is committed.
 */
export function truncateFrom(state: RaftState, index: LogIndex, newTerm: Term): void {
  assert(index > state.commitIndex, 'a committed entry is truncated', index, state.commitIndex);
  const last = state.log.lastIndex;
  const { configurationIndex } = state.log;
  const droppedTerms = termsBetween(state.log, index, last);
  recordDropped(state, state.log.truncateFrom(index));
  state.durable.lastIndex = minIndex(state.durable.lastIndex, predecessor(index));
  const writing = state.durable.writing;
  if (writing) writing.lastIndex = minIndex(writing.lastIndex, predecessor(index));
  const { leaderId: leader, currentTerm: leaderTerm } = state;
  const reason = { type: 'conflict', leader, leaderTerm, droppedTerms, newTerm } as const;
  state.events.push({ type: 'truncated', from: index, to: last, reason });
  if (state.log.configurationIndex !== configurationIndex) emitConfigurationChanged(state);
}

/** Returns the terms of the entries from `from` to `to`, each once, ascending. */
function termsBetween(log: RaftLog, from: LogIndex, to: LogIndex): Term[] {
  const terms: Term[] = [];
  for (let index = to; index >= from; index = predecessor(log.firstIndexOfTermAt(index))) {
    terms.unshift(assertPresent(log.termAt(index), 'a dropped entry is not in the log'));
  }
  return terms;
}

/** Queues the uncommitted entries among `removed` for reporting in `Ready.dropped`. */
export function recordDropped(state: RaftState, removed: readonly Entry[]): void {
  for (const entry of removed) if (entry.index > state.commitIndex) state.dropped.push(entry);
}

/** Raises commitIndex to `index`, never lowers it: every future leader has these entries (3.6). */
export function commitThrough(state: RaftState, index: LogIndex): void {
  assert(index <= state.log.lastIndex, 'commitIndex is past the log', index, state.log.lastIndex);
  state.commitIndex = maxIndex(state.commitIndex, index);
}
