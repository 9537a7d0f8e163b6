/**
 * Lays out the logs of all nodes as a grid, which the terminal UI and the web page draw. Cells show each log's current
 * content; dropped entries, nextIndex and matchIndex are marks beside the cells.
 */

import {
  type ClusterView,
  leaderOf,
  type NodeReport,
  type NodeView,
} from '../../core/control/index.ts';
import { chooseColumns, columnsAround, type IndexRange } from './log-columns.ts';
import { divergenceOf, dropsOf, type LogDrop, reportedTerm } from './log-facts.ts';

/** A cell of the grid of logs: what one node's log holds at one index, or in a collapsed range of indexes. */
export type LogCell =
  /** The node's log contains this column's entries, up to and including `lastIndex`. */
  | {
      readonly type: 'held';
      readonly lastIndex: number;
      /** The term of the cell's entries. Null if they span several terms, or the node did not report the term. */
      readonly term: number | null;
      /** Whether the node has committed the cell's entries. Null if only some are in its log or are committed. */
      readonly isCommitted: boolean | null;
      /** True when the node's snapshot also covers these entries. */
      readonly isInSnapshot: boolean;
    }
  /** `missing`: the log ends before the column. `compacted`: a snapshot has replaced the entries. */
  | { readonly type: 'missing' | 'compacted' };

/** A marker drawn beside a cell of the log grid. */
export type LogMark = 'dropped' | 'nextIndex' | 'matchIndex';

export interface LogRow {
  readonly node: NodeView;
  /** The node's log, as one cell for each column of the grid. */
  readonly cells: readonly LogCell[];
  readonly marks: readonly (readonly LogMark[])[];
  /** The leader's nextIndex and matchIndex for this node. Null for the leader itself, and without a leader. */
  readonly progress: NodeReport['peers'][number] | null;
}

export interface LogGrid {
  /** The columns cover all indexes from 1 to at least one past the end of the longest log. */
  readonly columns: readonly IndexRange[];
  readonly rows: readonly LogRow[];
  /** The first index at which two logs hold different entries. */
  readonly divergence: number | null;
  readonly drops: readonly LogDrop[];
}

/** How many columns of log entries fit on the screen. */
interface LogRoom {
  /** How many log entries fit across the screen if each shows only its term. */
  readonly narrow: number;
  /** How many columns fit if each cell also shows a command. */
  readonly wide: number;
  /** True to fold older entries rather than hide the commands, as long as the logs agree. */
  readonly prefersCommands?: boolean;
}

/** A log up to this long (as in the Raft paper) is shown entry by entry, even if the commands must be hidden. */
const wholeColumnsMax = 16;
/** A log too long to show whole gets at least this many columns before any width is spent on showing commands. */
const foldedColumnsMin = 10;
/** The most columns that the grid adds after the end of the longest log to show truncated entries. */
const dropsBeyondEndMax = 4;

/** Lays out all nodes' logs as a grid. It keeps the index `focus` visible or, if null, the newest entries. */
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
    ...view.nodes.flatMap(({ wrong }) => wrong?.indexes[0] ?? []),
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
  const usual = end <= wholeColumnsMax ? end : foldedColumnsMin;
  const least = room.prefersCommands && divergence === null ? 0 : usual;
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
  // Entries below `firstLogIndex` have left memory, but are still on disk unless a snapshot covers them.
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
