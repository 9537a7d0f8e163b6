/** What the picture of the logs points out: where they diverge, and what nodes have dropped. */

import type { ClusterView, NodeReport, NodeView } from '../control/index.js';
import type { IndexRange } from './log-columns.js';

/** Entries that a node has dropped. Its log may hold others at their indexes now. */
export interface LogDrop extends IndexRange {
  readonly node: NodeView['id'];
  /** The terms of the dropped entries, ascending. Empty where an old recording lacks them. */
  readonly terms: readonly number[];
}

/** Returns the term of an entry. Null when the log has none there, or the node did not report it. */
export function reportedTerm(report: NodeReport | null, index: number): number | null {
  if (!report || index > report.lastLogIndex || index < report.firstLogIndex) return null;
  return report.logTerms.findLast(({ from }) => from <= index)?.term ?? null;
}

/** Returns the first index at which two logs hold entries of different terms. Null when there is none. */
export function divergenceOf({ nodes }: ClusterView): number | null {
  // Two logs can begin to differ only where a term, or what is known of a log, begins.
  const starts = nodes.flatMap(({ report }) =>
    report ? [report.firstLogIndex, ...report.logTerms.map(({ from }) => from)] : [],
  );
  const isDiverged = (index: number) =>
    new Set(nodes.flatMap(({ report }) => reportedTerm(report, index) ?? [])).size > 1;
  return [...new Set(starts)].sort((a, b) => a - b).find(isDiverged) ?? null;
}

/**
 * Returns what the latest leader has made nodes drop, oldest first. No clock ends that, so that a class can
 * talk about it for as long as it likes.
 */
export function dropsOf({ events }: ClusterView): LogDrop[] {
  const elected = events.findLastIndex(({ event }) => event === 'becameLeader');
  return events.slice(elected + 1).flatMap(({ event, node, from, to, reason }) => {
    if (event !== 'truncated' || !node) return [];
    const terms = (reason?.type === 'conflict' && reason.droppedTerms) || [];
    return [{ node, from: Number(from), to: Number(to), terms }];
  });
}
