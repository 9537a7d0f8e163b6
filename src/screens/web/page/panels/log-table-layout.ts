/** Computes the column widths of the log table. All widths are in em. */

import { type ClusterView, lastIndexOf } from '../../../../core/control/index.js';
import {
  type CommandOf,
  type LogGrid,
  type LogRow,
  logGrid,
  logLabels,
  termDigitsOf,
} from '../../../picture/index.js';

/**
 * Widths in the log table, in em. `name` is for the node id, and `numbers` for matchIndex and nextIndex. An entry's
 * column includes the gap before its cell. `digit` and `char` are one character of the fonts in logs.css.
 */
export const logWidths = {
  name: 2.8,
  numbers: 12.6,
  column: 1.5,
  roomyColumn: 2.9,
  digit: 0.65,
  char: 0.53,
};
/**
 * The gap before each log cell, in em, where symbols such as the nextIndex marker are drawn. If the table has width to
 * spare, the gap grows by up to `wider` before the cells get room for their commands.
 */
const gaps = { least: 0.4, wider: 0.35 };
/** The characters reserved for an entry's command when counting how many log columns fit. */
const commandChars = 12;
const columnCounts = { min: 6, max: 48 };
/** A log table this wide (in em) always has matchIndex and nextIndex columns; a narrower one only if they fit. */
const numbersAlwaysWidthMin = 52;

interface LogTableLayout {
  readonly grid: LogGrid;
  readonly texts: readonly (readonly string[])[];
  readonly columnWidths: readonly number[];
  readonly gap: number;
  readonly hasNumbers: boolean;
}

export function logTableLayout(
  view: ClusterView,
  width: number,
  focus: number | null,
  commandOf: CommandOf,
): LogTableLayout {
  const name = nameWidthOf(view);
  const { numbers, column, roomyColumn, digit, char } = logWidths;
  const narrowest = Math.max(
    column + (termDigitsOf(view) - 1) * digit,
    String(lastIndexOf(view) + 1).length * digit,
  );
  const hasPeers = view.nodes.length > 1;
  const isWide = hasPeers && width >= numbersAlwaysWidthMin;
  const room = Math.max(width - name - (isWide ? numbers : 0), columnCounts.min * narrowest);
  const countOf = (each: number) => Math.min(columnCounts.max, Math.floor(room / each));
  const counts = { narrow: countOf(narrowest), wide: countOf(narrowest + commandChars * char) };
  const grid = logGrid(view, counts, focus);
  const count = grid.columns.length;
  const { chars, texts } = logLabels(
    grid,
    commandOf,
    Math.max(0, room - count * (narrowest + gaps.wider)) / char,
  );
  const spare = room - count * narrowest - chars.reduce((a, b) => a + b, 0) * char;
  const isSqueezedIn = hasPeers && !isWide && spare >= numbers + count * gaps.wider;
  const extra = Math.max(
    0,
    Math.min(roomyColumn - narrowest, (spare - (isSqueezedIn ? numbers : 0)) / count),
  );
  return {
    grid,
    texts,
    columnWidths: chars.map((length) => narrowest + extra + length * char),
    gap: gaps.least + Math.min(gaps.wider, extra),
    hasNumbers: (isWide || isSqueezedIn) && grid.rows.some(({ progress }) => progress),
  };
}

/** One cell of a log table row, which covers `span` columns starting at column `at`. */
export interface LogBlock {
  readonly at: number;
  readonly span: number;
  /** True for the row's widest cell of compacted entries, which gets the label "snapshot". */
  readonly isNamed: boolean;
}

/** Returns the table cells of a node's log. Compacted entries share a cell, split at markers such as nextIndex. */
export function blocksOf({ cells, marks }: Pick<LogRow, 'cells' | 'marks'>): LogBlock[] {
  const isCompacted = (at: number) => cells[at]?.type === 'compacted';
  const isJoined = (at: number) =>
    at > 0 &&
    isCompacted(at) &&
    !marks[at]?.includes('nextIndex') &&
    !marks[at - 1]?.includes('matchIndex') &&
    marks[at]?.includes('dropped') === marks[at - 1]?.includes('dropped');
  const starts = [...cells.keys()].filter((at) => !isJoined(at));
  const blocks = starts.map((at, nth) => ({ at, span: (starts[nth + 1] ?? cells.length) - at }));
  const [widest] = blocks.filter(({ at }) => isCompacted(at)).sort((a, b) => b.span - a.span);
  return blocks.map((block) => ({ ...block, isNamed: block === widest }));
}

export function nameWidthOf({ nodes }: ClusterView): number {
  return logWidths.name + logWidths.digit * Math.max(0, ...nodes.map(({ id }) => id.length - 2));
}
