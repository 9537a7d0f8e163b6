/**
 * Builds a log entry's history when the nodes cannot be asked, as in a recording. A `ClusterView` holds full histories
 * only of truncated entries. For any other entry it shows just which nodes currently have it.
 */

import { isWithin } from '../../base/index.ts';
import { type EntryHistory, entryHistoryOf } from '../why/entry-history.ts';
import type { LogEntry } from '../why/entry-trace.ts';
import { nodeEvidenceOf } from '../why/node-evidence.ts';
import type { ClusterView, NodeView } from './view.ts';

const emptyExcerpt = {
  firstIndex: Number.POSITIVE_INFINITY,
  marks: [],
  client: null,
  dropped: [],
  latest: null,
};

export function entryHistoryInView(view: ClusterView, index: number): EntryHistory {
  const recorded = view.dropped.find((history) => history.index === index);
  if (recorded) return recorded;
  const accounts = view.nodes.map((node) =>
    nodeEvidenceOf(node, index, emptyExcerpt, reportedEntry(node, index)),
  );
  const history = entryHistoryOf(index, accounts, String);
  const isAhead = accounts.every(({ lastIndex }) => lastIndex < index);
  return isAhead ? history : { ...history, note: noteOn(view, index) };
}

/** Returns the note that tells the user why a recording has no history for the log entry at `index`. */
function noteOn({ events }: ClusterView, index: number): string {
  const drop = events.findLast(
    ({ event, from, to }) => event === 'truncated' && isWithin(index, Number(from), Number(to)),
  );
  return drop
    ? `${drop.node} dropped an entry at this index, whose history is not in the recording`
    : 'a recording has the full history of dropped entries only';
}

/** Derives an entry's term and status from a node's latest report. Reports do not include commands. */
function reportedEntry({ report }: NodeView, index: number): LogEntry | null {
  if (!report || index > report.lastLogIndex) return null;
  const term = report.logTerms.findLast(({ from }) => from <= index)?.term;
  if (term === undefined) return null;
  const { commitIndex, lastApplied } = report;
  return { term, command: null, committed: index <= commitIndex, applied: index <= lastApplied };
}
