/**
 * Lays the logs of all nodes side by side. The terminal UI and the page draw the grid. A cell is what its node
 * holds now; all else is a mark beside it.
 */

import {
  type ClusterView,
  leaderOf,
  type NodeReport,
  type NodeView,
} from '../../core/control/index.js';
import { chooseColumns, columnsAround, type IndexRange } from './log-columns.js';
import { divergenceOf, dropsOf, type LogDrop, reportedTerm } from './log-facts.js';

/** What one node holds in one column. */
export type LogCell =
  /** One entry, or in a fold those up to `lastIndex`. */
  | {
      readonly type: 'held';
      readonly lastIndex: number;
      /** Null for entries of several terms, and where the node did not report it. */
      readonly term: number | null;
      /** By what this node knows. Null for a fold in which the committed entries end, or the log does. */
      readonly isCommitted: boolean | null;
      /** True when the node's snapshot has its effect too. */
      readonly isInSnapshot: boolean;
    }
  /** The log ends before the column, or begins after it, since a snapshot has replaced the entries. */
  | { readonly type: 'missing' | 'compacted' };

/** What stands beside a cell. */
export type LogMark = 'dropped' | 'nextIndex' | 'matchIndex';

export interface LogRow {
  readonly node: NodeView;
  /** One for each column. */
  readonly cells: readonly LogCell[];
  readonly marks: readonly (readonly LogMark[])[];
  /** What the leader knows of this log. Null for the leader's own log and without a leader. */
  readonly progress: NodeReport['peers'][number] | null;
}

export interface LogGrid {
  /** They cover every index up to the one after the longest log, at least. */
  readonly columns: readonly IndexRange[];
  readonly rows: readonly LogRow[];
  /** The first index at which two logs hold different entries. */
  readonly divergence: number | null;
  readonly drops: readonly LogDrop[];
}

/** How many columns a screen has room for. */
interface LogRoom {
  /** With nothing but a term in each cell. */
  readonly narrow: number;
  /** With a command too. */
  readonly wide: number;
}

/** Logs as short as those of the paper's figures are shown whole, even if that leaves no room for commands. */
const wholeColumnsMax = 16;
/** The columns that longer logs get before commands get any room. */
const foldedColumnsMin = 10;
/** The places after the longest log that are shown because entries were dropped from them. */
const dropsBeyondEndMax = 4;

/** `focus` is an index that the user has scrolled to. With null the grid follows the ends of the logs. */
export function logGrid(view: ClusterView, room: LogRoom, focus: number | null): LogGrid {
  const divergence = divergenceOf(view);
  const drops = dropsOf(view);
  const columns = columnsOf(view, { divergence, drops }, room, focus);
  const peers = leaderOf(view)?.report?.peers ?? [];
  const rows = view.nodes.map((node): LogRow => {
    const progress = peers.find(({ id }) => id === node.id) ?? null;
    const own = drops.filter((drop) => drop.node === node.id);
    return {
      node,
      cells: columns.map((column) => cellOf(node.report, column)),
      marks: columns.map((column) => marksOf(column, own, progress)),
      progress,
    };
  });
  return { columns, rows, divergence, drops };
}

export function isFold({ from, to }: IndexRange): boolean {
  return from < to;
}

export function isInRange(index: number | null, { from, to }: IndexRange): boolean {
  return index !== null && from <= index && index <= to;
}

function columnsOf(
  view: ClusterView,
  { divergence, drops }: Pick<LogGrid, 'divergence' | 'drops'>,
  room: LogRoom,
  focus: number | null,
): IndexRange[] {
  const reports = view.nodes.flatMap(({ report }) => report ?? []);
  const ends = reports.map(({ lastLogIndex }) => lastLogIndex);
  const last = Math.max(0, ...ends);
  const end = Math.max(last + 1, ...drops.map(({ to }) => Math.min(to, last + dropsBeyondEndMax)));
  const diverged = (by: number) => (divergence === null ? [] : [divergence + by]);
  const needed = [
    ...[last, last + 1, ...diverged(0), ...diverged(-1)],
    ...drops.slice(-1).map(({ from }) => from),
    ...ends,
    ...(leaderOf(view)?.report?.peers ?? []).map(({ nextIndex }) => nextIndex),
    ...[last - 1, ...diverged(1), ...diverged(2), last - 2],
  ];
  const useful = [
    Math.max(0, ...reports.map(({ snapshotIndex }) => snapshotIndex)),
    ...drops.slice(-1).flatMap(({ from, to }) => [from - 1, to]),
    ...reports.map(({ commitIndex }) => commitIndex + 1),
  ];
  const least = end <= wholeColumnsMax ? end : foldedColumnsMin;
  const count = Math.min(
    room.narrow,
    Math.max(least, room.wide, columnsAround(needed, end).length),
  );
  const following = chooseColumns([...needed, ...useful], end, end, count);
  if (focus === null || focus > (following.findLast(isFold)?.to ?? 0)) return following;
  return chooseColumns([focus, focus - 1, focus + 1, last, ...diverged(0)], focus, end, count);
}

function cellOf(report: NodeReport | null, { from, to }: IndexRange): LogCell {
  if (!report || from > report.lastLogIndex) return { type: 'missing' };
  const lastIndex = Math.min(to, report.lastLogIndex);
  const isInSnapshot = lastIndex <= report.snapshotIndex;
  // An entry that has left the memory before a snapshot covers it is still in the log on the disk.
  if (isInSnapshot && lastIndex < report.firstLogIndex) return { type: 'compacted' };
  const isMixed = report.logTerms.some((run) => from < run.from && run.from <= lastIndex);
  const isAlike = lastIndex === to && (to <= report.commitIndex || from > report.commitIndex);
  return {
    type: 'held',
    lastIndex,
    term: isMixed ? null : reportedTerm(report, from),
    isCommitted: isAlike ? from <= report.commitIndex : null,
    isInSnapshot,
  };
}

function marksOf(
  column: IndexRange,
  drops: readonly LogDrop[],
  progress: LogRow['progress'],
): LogMark[] {
  const isDropped = drops.some(({ from, to }) => from <= column.to && column.from <= to);
  const indexes = (['nextIndex', 'matchIndex'] as const).filter(
    (name) => progress && isInRange(progress[name], column),
  );
  return isDropped ? ['dropped', ...indexes] : indexes;
}
