/**
 * Works out a node's complete log from its `Done` line. The entries that a snapshot covers are filled in from the logs
 * of the cluster, so the checks of safety and of Figure 2 need not know about snapshots.
 */

import {
  asksForSnapshot,
  type DoneBody,
  type LabEntry,
  type LabInput,
  type LabSnapshot,
} from './protocol.ts';
import { snapshotIndexOf } from './snapshots.ts';
import type { LabNodeState } from './state.ts';

type Log = readonly LabEntry[];

/** Returns the log, or says how the `Done` line breaks the protocol. */
export function reportedLog(
  before: LabNodeState,
  input: LabInput,
  done: DoneBody,
  nodes: readonly LabNodeState[],
): Log | string {
  const { id, lastApplied } = before;
  const covered = snapshotIndexOf(done.snapshot ? done : before);
  // A library may put a snapshot off while it sends or receives another, and the lab cannot tell when that has ended.
  if (asksForSnapshot(input) && covered < lastApplied && !before.hasTransferred) {
    const found = done.snapshot ? `a snapshot up to index ${covered}` : 'no new snapshot';
    return `${id} had applied index ${lastApplied}, and answered TakeSnapshot with ${found}. Its snapshot must cover all that it has applied.`;
  }
  const log = done.snapshot ? withCoveredEntries(before, done, done.snapshot, nodes) : before.log;
  if (!log) {
    return `${id} reported a snapshot up to index ${covered} of term ${done.snapshot?.lastIncludedTerm}, but no node has reported such an entry. lastIncludedIndex and lastIncludedTerm are those of the last entry that the snapshot covers.`;
  }
  return done.log ? withChange(id, log, done.log, covered) : log;
}

function withCoveredEntries(
  { log, lastApplied }: LabNodeState,
  { log: change }: DoneBody,
  { lastIncludedIndex: index, lastIncludedTerm: term }: LabSnapshot,
  nodes: readonly LabNodeState[],
): Log | null {
  const hasLastEntry = (other: Log) => other[index - 1]?.term === term;
  // A snapshot of what the node has applied itself may name a wrong term. The safety checks report that.
  if (hasLastEntry(log) || index <= Math.min(lastApplied, log.length)) return log;
  const isContiguous = change && change.from <= log.length + 1;
  const changed = isContiguous ? log.slice(0, change.from - 1).concat(change.entries) : log;
  const source = [changed, ...nodes.map((node) => node.log)].find(hasLastEntry);
  if (source) return source.slice(0, index).concat(log.slice(index));
  return index <= log.length ? log : null;
}

/** A node may keep some entries that its snapshot covers, and report them again. */
function withChange(
  id: string,
  log: Log,
  { from, entries }: NonNullable<DoneBody['log']>,
  covered: number,
): Log | string {
  if (from > log.length + 1) {
    return `${id} reported entries from index ${from} on, but its log ended at index ${log.length}. Report every change of the log in the Done line of the input that caused it.`;
  }
  const repeated = entries.slice(0, Math.max(0, covered + 1 - from));
  const at = repeated.findIndex(({ term, command }, offset) => {
    const known = log[from - 1 + offset];
    return term !== known?.term || command?.client !== known.command?.client;
  });
  if (at >= 0) {
    return `${id} reported another entry at index ${from + at} than the one that its snapshot covers. Indexes count from the start of the whole log, also after a snapshot.`;
  }
  return log.slice(0, Math.max(from - 1, covered)).concat(entries.slice(repeated.length));
}
