/** Computes the sizes of the logs in the picture. Columns keep their width while the logs grow, as long as they fit. */

import { type ClusterView, lastIndexOf } from '../../../../core/control/index.ts';
import { type LogGrid, type LogRow, logGrid, type Slide } from '../../../picture/index.ts';
import { slideWidthEms, type WantedFont } from '../font-size.ts';
import type { PixelSize } from '../stage/stage-layout.ts';

export interface LogLayout {
  readonly grid: LogGrid;
  /** `large` logs are the subject of a lesson step. If they are `narrow` too, each has its notes below it. */
  readonly kind: 'small' | 'large' | 'narrow';
  /** The font size in pixels. The other lengths are in em, and include the gap to the next cell. */
  readonly em: number;
  readonly nameWidth: number;
  readonly columnWidth: number;
  readonly rowHeight: number;
  /** The number of columns for which room is kept. */
  readonly slots: number;
  /** True if the dashboard has got a larger font than usual, and more room for its key. */
  readonly isEnlarged: boolean;
  /** The font of a command in pixels. A longer command is shortened. 0 if it may shrink instead. */
  readonly commandPixels: number;
}

const emMin = 13;
/** Logs up to this many pixels wide have no room for notes beside them. */
const narrowWidthMax = 720;
/** A lesson folds longer logs. */
const lessonColumnsMax = 13;
/** A lesson keeps room for one of these numbers of columns, so that they seldom change their width. */
const lessonSlots = { wide: [6, 7, 9], narrow: [4, 6, 7, 9] } as const;
const dashboardSlotsMin = 6;
/** The narrowest column of the dashboard, which still holds a short command. */
const columnPixelsMin = 42;
/** The font of small logs is scaled so that they are this many em wide. */
const smallWidthEms = 30;
/** The dashboard's font grows beyond that only while the logs keep seven columns, their commands and three lines of key. */
const enlargedEms = { width: 24, row: 2.7, outside: 5.2 } as const;
/** On a projector, the font of a command, and a column that holds `no-op` in it. */
const projectedEms = { command: 0.87, column: 3 } as const;
/** Logs that are never folded. The key below them needs more width and height than the line of indexes alone. */
const wholeEms = {
  padding: 1.1,
  cellMax: 2.6,
  outside: 3.8,
  slotsMin: 11,
  pixelsMax: 28,
} as const;
/** The width of the logs beside the stage of a lesson, which have few columns, and the height of their rows. */
const lessonEms = {
  width: 19.6,
  bareColumn: 1.9,
  columnMax: 5.6,
  row: 4.4,
  rowMin: 3,
  outside: 5.2,
} as const;

/** Lengths in em. `outside` is the height of the lines above and below the rows. They must match logs.css. */
const ems = {
  small: { name: 3, beside: 0, column: 2.7, columnMax: 4.4, rowMin: 1.45, row: 3.2, outside: 3.8 },
  large: { name: 7.6, beside: 18.4, columnMax: 5.6, row: 5.2, outside: 3.9 },
  narrow: { name: 6.3, beside: 1.4, columnMax: 5.5, row: 4, outside: 5.2, notes: 2.1 },
  char: 0.62,
} as const;

export function logLayout(
  view: ClusterView,
  slide: Slide,
  size: PixelSize,
  focus: number | null,
  font: WantedFont = { em: 0, isProjected: false },
): LogLayout {
  const rows = Math.max(1, view.nodes.length);
  const isLesson = !slide.shows('dashboard');
  const kind = kindOf(slide, size);
  const enlarged = Math.min(
    isLesson ? 0 : font.em,
    size.width / enlargedEms.width,
    size.height / (enlargedEms.row * rows + enlargedEms.outside),
  );
  const em = Math.max(emMin, fontSizeOf(kind, size, rows, slide), enlarged);
  // A phone or a crowd of nodes has no room for more than the usual sizes.
  const isEnlarged = em === enlarged;
  const isProjected = font.isProjected && isEnlarged;
  const outside = isEnlarged ? enlargedEms.outside : outsideOf(slide);
  const own = { ...ems[kind], ...(isLesson && kind === 'small' && lessonEms) };
  const nameWidth = nameWidthOf(view, own.name);
  const room = size.width / em - nameWidth - own.beside;
  const notes = kind === 'narrow' ? ems.narrow.notes : 0;
  const fitting = (size.height / em - (kind === 'small' ? outside : own.outside)) / rows - notes;
  const rowHeight = Math.max(ems.small.rowMin, Math.min(own.row, fitting));
  const commandPixels = isProjected ? projectedEms.command * em : 0;
  const sizes = { kind, em, nameWidth, rowHeight, isEnlarged, commandPixels };
  if (!isLesson) {
    const indexWidth = String(lastIndexOf(view) + 1).length * ems.char;
    const { column } = isProjected ? projectedEms : ems.small;
    const slots = Math.max(
      dashboardSlotsMin,
      Math.floor(room / Math.max(column, columnPixelsMin / em, indexWidth)),
    );
    const grid = logGrid(view, { narrow: slots, wide: slots }, focus);
    return { ...sizes, grid, slots, columnWidth: room / slots };
  }
  const grid = logGrid(view, { narrow: lessonColumnsMax, wide: lessonColumnsMax }, null);
  const { length } = grid.columns;
  const choices = lessonSlots[kind === 'large' ? 'wide' : 'narrow'];
  const slots = choices.find((count) => count >= length) ?? length;
  return { ...sizes, grid, slots, columnWidth: Math.min(own.columnMax, room / slots) };
}

/** Lays out logs whose cells hold only a term, in the largest font in which `columns` entries fit. */
export function wholeLogsLayout(
  view: ClusterView,
  { width, height }: PixelSize,
  columns: number,
): LogLayout {
  const rows = Math.max(1, view.nodes.length);
  const nameWidth = nameWidthOf(view, ems.small.name);
  const { outside, slotsMin, pixelsMax } = wholeEms;
  const slots = Math.max(slotsMin, columns + 1);
  const digits = Math.max(1, ...view.nodes.map(({ report }) => `${report?.term ?? 0}`.length));
  const column = wholeEms.padding + digits * ems.char;
  const em = Math.min(
    width / (nameWidth + slots * column),
    height / (rows * ems.small.rowMin + outside),
    pixelsMax,
  );
  return {
    ...{ kind: 'small', em, nameWidth, slots, isEnlarged: false, commandPixels: 0 },
    grid: logGrid(view, { narrow: slots, wide: slots }, null),
    columnWidth: Math.min(wholeEms.cellMax, (width / em - nameWidth) / slots),
    rowHeight: Math.min(wholeEms.cellMax, (height / em - outside) / rows),
  };
}

function nameWidthOf({ nodes }: ClusterView, ofTwoCharacters: number): number {
  return ofTwoCharacters + Math.max(0, ...nodes.map(({ id }) => id.length - 2)) * ems.char;
}

/** Small logs have one line below them, or two in a lesson that needs both a label and the legend. */
function outsideOf({ shows, showsCommitment }: Slide): number {
  return (showsCommitment && !shows('dashboard') ? lessonEms : ems.small).outside;
}

function kindOf({ subject }: Slide, { width }: PixelSize): LogLayout['kind'] {
  if (subject !== 'logs') return 'small';
  return width > narrowWidthMax ? 'large' : 'narrow';
}

function fontSizeOf(
  kind: LogLayout['kind'],
  { width, height }: PixelSize,
  rows: number,
  slide: Slide,
): number {
  if (kind === 'large')
    return Math.min(width / slideWidthEms, height / (3.1 * rows + ems.large.outside));
  if (kind === 'narrow') return Math.min(width / 28, height / 23);
  // Longer logs get a smaller font, or their indexes and commands would not fit.
  const column = slide.shows('commands') ? ems.small.column : lessonEms.bareColumn;
  const needed = ems.small.name + (slide.indexes.length + 1) * column;
  const own = slide.shows('dashboard')
    ? { ...ems.small, width: smallWidthEms }
    : { ...lessonEms, width: Math.max(lessonEms.width, needed) };
  return Math.min(width / own.width, height / (own.rowMin * rows + own.outside));
}

/** Returns the least and the most height in pixels that logs below the stage can use. */
export function smallLogsHeights(slide: Slide, width: number): readonly [number, number] {
  const em = Math.max(emMin, width / smallWidthEms);
  const { rowMin, row } = ems.small;
  const outside = outsideOf(slide);
  const rows = slide.rows.length;
  return [emMin * (rows * rowMin + outside), em * (rows * row + outside)];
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
