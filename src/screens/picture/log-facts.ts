/** Finds what the log grid highlights: where the nodes' logs diverge, and which entries they have dropped. */

import {
  type ClusterView,
  type NodeReport,
  type NodeView,
  termOf,
} from '../../core/control/index.ts';
import type { IndexRange } from './log-columns.ts';

/** A range of entries that a node truncated from its log. Newer entries may occupy the same indexes now. */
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

/** Returns the command at a log index, or null. Only nodes whose Raft code may be buggy report their commands. */
export function reportedCommand({ report, lastCommands }: NodeView, index: number): string | null {
  return lastCommands?.[lastCommands.length - 1 - ((report?.lastLogIndex ?? 0) - index)] ?? null;
}

/** Returns the number of digits of the highest term. A buggy node's log may have terms above its current term. */
export function termDigitsOf(view: ClusterView): number {
  const terms = view.nodes.flatMap(({ report }) => report?.logTerms.map(({ term }) => term) ?? []);
  return String(Math.max(termOf(view), ...terms)).length;
}

/** Returns the first index at which two logs hold different entries. Null when there is none. */
export function divergenceOf({ nodes }: ClusterView): number | null {
  // Collect the indexes at which logs could first differ: the start of each log, the start of each term, and each entry
  // whose command a node has reported.
  const starts = nodes.flatMap(({ report, lastCommands = [] }) => {
    if (!report) return [];
    const known = lastCommands.map((_, back) => report.lastLogIndex - back);
    return [report.firstLogIndex, ...report.logTerms.map(({ from }) => from), ...known];
  });
  const isDiverged = (index: number) =>
    new Set(nodes.flatMap(({ report }) => reportedTerm(report, index) ?? [])).size > 1 ||
    new Set(nodes.flatMap((node) => reportedCommand(node, index) ?? [])).size > 1;
  return [...new Set(starts)].sort((a, b) => a - b).find(isDiverged) ?? null;
}

/**
 * Returns the log truncations since the latest election, oldest first. They do not time out, so that they stay on
 * screen while a teacher discusses them.
 */
export function dropsOf({ events }: ClusterView): LogDrop[] {
  const elected = events.findLastIndex(({ event }) => event === 'becameLeader');
  return dropsIn(events.slice(elected + 1));
}

export function dropsIn(events: ClusterView['events']): LogDrop[] {
  return events.flatMap(({ event, node, from, to, reason }) => {
    if (event !== 'truncated' || !node) return [];
    const terms = (reason?.type === 'conflict' && reason.droppedTerms) || [];
    return [{ node, from: Number(from), to: Number(to), terms }];
  });
}
