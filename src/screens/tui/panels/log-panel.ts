/** The terminal UI panel that shows each node's Raft log as a row of cells. log-grid.ts computes the cells. */

import {
  commandsIn,
  cut,
  isFold,
  type LogCell,
  type LogGrid,
  type LogMark,
  type LogRow,
  logGrid,
  logLabels,
  termDigitsOf,
  widthOf,
} from '../../picture/index.ts';
import type { Scene, UiState } from '../scene.ts';
import type { Line, Span } from '../terminal/paint.ts';
import { entryLegend, entryLook } from '../text/entry-look.ts';
import { alert, firstThatFits, lengthOf, oneLine, quiet, spread, strong } from '../text/format.ts';
import type { Frame } from '../text/frame.ts';
import { rowStart, rowsTitle, visibleNodeRows } from './node-rows.ts';
import type { Panel, PanelCell } from './panel.ts';

export const logPanel: Panel = { draw, pick: pickEntry };

/** Selects the log entry at the clicked column, and closes any entry history that is on display. */
function pickEntry(scene: Scene, { columns, column }: PanelCell): Partial<UiState> {
  const { grid, starts } = logLayoutOf(scene, columns);
  const picked = grid.columns[starts.findLastIndex((start) => start <= column)];
  return picked ? { entry: picked.to, entryHistory: null } : {};
}

/** The grid of log entries, with its horizontal geometry in character cells. */
interface LogLayout extends ReturnType<typeof logLabels> {
  readonly grid: LogGrid;
  /** The number of digits reserved for the Raft term in each log entry's cell. */
  readonly digits: number;
  /** The screen column where each cell starts, including its leading gap, followed by the end of the last cell. */
  readonly starts: readonly number[];
  /** The column headings for matchIndex and nextIndex. Empty while they are hidden. */
  readonly numbers: readonly string[];
}

/** The markers drawn beside a log entry: `matchIndex` to its right, and `nextIndex` or `dropped` to its left. */
const glyphs: Readonly<Record<LogMark, string>> = { dropped: '×', nextIndex: '▸', matchIndex: '•' };

/** The minimum width at which the headings read `matchIndex` and `nextIndex` instead of `match` and `next`. */
const wholeNamesColumnsMin = 66;
/** The length of a typical command, used to size the log cells. */
const commandChars = 6;

export function logLayoutOf(scene: Scene, columns: number): LogLayout {
  const { view, ui, playback } = scene;
  const indent = Math.max(0, ...view.nodes.map((node) => lengthOf(rowStart(scene, node)))) + 1;
  const digits = termDigitsOf(view);
  const suffix = columns - indent >= wholeNamesColumnsMin ? 'Index' : '';
  const headings = [`${glyphs.matchIndex}match${suffix}`, ` ${glyphs.nextIndex}next${suffix}`];
  const isAsked = ui.focus === 'log' || scene.isProgressAsked;
  const numbers = isAsked && view.nodes.length > 1 ? headings : [];
  const width = columns - indent - numbers.join('').length;
  // The minimum width of a log entry on screen: a one-column gap, the digits of its term, and two borders.
  const cell = digits + 3;
  // Recordings contain hardly any command text, so reserve no room for it.
  const usualChars = playback === undefined ? commandChars : 0;
  const countOf = (each: number) => Math.max(1, Math.floor(width / each));
  const room = {
    narrow: countOf(cell),
    // The fold at the start and the blank column at the end have no command, and together take the room of one cell.
    wide: countOf(cell + usualChars) + 1,
    prefersCommands: !scene.isGuided,
  };
  const grid = logGrid(view, room, ui.entry);
  const labels = logLabels(grid, commandsIn(view, ui.commands), width - grid.columns.length * cell);
  const starts = [indent];
  for (const chars of labels.chars) starts.push((starts.at(-1) ?? 0) + cell + chars);
  return { ...labels, grid, digits, starts, numbers };
}

function draw(scene: Scene, columns: number, rows: number): Frame {
  const layout = logLayoutOf(scene, columns);
  const { grid } = layout;
  const body = grid.rows.map((row, at) =>
    withNumbers(nodeLine(scene, layout, row, layout.texts[at] ?? []), row, layout, columns),
  );
  const title = rowsTitle(scene, 'Logs');
  const difference =
    grid.divergence === null ? [] : [alert(`the logs differ from index ${grid.divergence}`)];
  const bottomRight = legendOf(grid, columns);
  // Without a row to spare, the indexes move into the frame's top edge.
  if (rows <= body.length) {
    const edge = indexLine(scene, layout, title, columns);
    return {
      title: firstThatFits([[...edge, quiet(' ← index')], edge], columns),
      lines: visibleNodeRows(scene, body, rows),
      bottomRight,
    };
  }
  const indexes = indexLine(scene, layout, [quiet('index')], columns);
  return { title, topRight: difference, lines: [indexes, ...body], bottomRight };
}

/** Continues the line `start` with the index of each column, and the headings of matchIndex and nextIndex. */
function indexLine({ ui }: Scene, layout: LogLayout, start: Line, columns: number): Line {
  const numbers = layout.numbers.join('');
  let line = start;
  for (const { start: column, ...label } of indexLabels(
    layout,
    ui.entry,
    lengthOf(start) + 1,
    columns - numbers.length,
  )) {
    line = [...spread(line, [], column), label];
  }
  return numbers === '' ? line : spread(line, [quiet(numbers)], columns);
}

interface IndexLabel extends Span {
  readonly start: number;
}

/** Lays out the log index labels between the columns `left` and `right`. Omits less important ones that do not fit. */
function indexLabels(
  { grid, starts, numbers }: LogLayout,
  cursor: number | null,
  left: number,
  right: number,
): IndexLabel[] {
  const all = grid.columns.map((column, at) => {
    const { from } = column;
    const isCursor = from === cursor && !isFold(column);
    const isDivergence = from === grid.divergence && !isFold(column);
    const isUnused = numbers.length === 0 && grid.rows.every((row) => isBlank(row, at));
    const index = isFold(column) || isUnused ? '' : String(from);
    const label = markedIndex(index, isCursor, isDivergence);
    const start = Math.max(left, (starts[at] ?? 0) + 2 - label.text.indexOf(index));
    const isAfterFold = isFold(grid.columns[at - 1] ?? column);
    const rank = [isCursor, isDivergence, isAfterFold, true].indexOf(true);
    return { rank, label: { ...label, start } };
  });
  const endOf = ({ start, text }: IndexLabel) => start + text.length;
  const labels: IndexLabel[] = [];
  for (const { label } of all.reverse().sort((a, b) => a.rank - b.rank)) {
    const isFree = labels.every(
      (other) => endOf(other) < label.start || endOf(label) < other.start,
    );
    if (label.text !== '' && isFree && endOf(label) < right) labels.push(label);
  }
  return labels.sort((a, b) => a.start - b.start);
}

function isBlank({ cells, marks }: LogRow, at: number): boolean {
  return cells[at]?.type === 'missing' && !marks[at]?.includes('dropped');
}

function markedIndex(index: string, isCursor: boolean, isDivergence: boolean): Span {
  if (isDivergence) return alert(isCursor ? `[≠${index}]` : `≠${index}`);
  return isCursor ? strong(`[${index}]`) : quiet(index);
}

function nodeLine(
  scene: Scene,
  { grid, chars, digits, numbers }: LogLayout,
  { node, cells, marks }: LogRow,
  texts: readonly string[],
): Line {
  const marksAt = (at: number) =>
    (marks[at] ?? []).filter((mark) => mark === 'dropped' || numbers.length > 0);
  const body = cells.flatMap((cell, at) => {
    const column = grid.columns[at];
    const term =
      column && isFold(column) ? '…' : String((cell.type === 'held' ? cell.term : null) ?? '?');
    const room = chars[at] ?? 0;
    const command = room > 0 ? cut(` ${oneLine(texts[at] ?? '')}`, room) : '';
    const spans = cellSpans(
      cell,
      term.slice(-digits).padStart(digits),
      command + ' '.repeat(room - widthOf(command)),
    );
    const toned =
      node.state === 'running' && term !== '…'
        ? spans
        : spans.map((span) => ({ ...span, ...quiet(span.text) }));
    return [gapOf(marksAt(at - 1), marksAt(at)), ...toned];
  });
  return [...rowStart(scene, node), { text: ' ' }, ...body];
}

/**
 * Picks the one symbol that fits between two log cells. In order of priority, it marks a dropped entry, nextIndex or
 * matchIndex. Hiding either index loses nothing, because both also appear as numbers at the end of the row.
 */
function gapOf(before: readonly LogMark[], after: readonly LogMark[]): Span {
  if (after.includes('dropped')) return alert(glyphs.dropped);
  if (after.includes('nextIndex')) return strong(glyphs.nextIndex);
  return { text: before.includes('matchIndex') ? glyphs.matchIndex : ' ' };
}

function cellSpans(cell: LogCell, termText: string, command: string): Line {
  if (cell.type !== 'held') {
    const width = widthOf(termText + command) + 2;
    return [{ text: (cell.type === 'compacted' ? '▒' : ' ').repeat(width), tone: 'faint' }];
  }
  const term = cell.term ?? 0;
  if (cell.isCommitted === null && !cell.isInSnapshot)
    return [{ text: ` ${termText}`, term }, { text: `${command} ` }];
  const { style, open, close } = entryLook(term, cell.isCommitted || cell.isInSnapshot);
  const end = (span: Span) => (cell.isInSnapshot ? { ...style, text: '▒' } : span);
  return [end(open), { ...style, ...strong(termText) }, { ...style, text: command }, end(close)];
}

/** Appends the leader's matchIndex and nextIndex for a node to that node's log row, right-aligned. */
function withNumbers(
  line: Line,
  { progress }: LogRow,
  { numbers }: LogLayout,
  columns: number,
): Line {
  if (!progress || numbers.length === 0) return line;
  const next = ` ${progress.nextIndex}`.padStart(numbers[1]?.length ?? 0);
  return [...line, { text: `${progress.matchIndex}${next}`.padStart(columns - lengthOf(line)) }];
}

/** Explains the two kinds of cell, and each rarer symbol while it is on the screen. */
function legendOf({ rows, drops }: LogGrid, columns: number): Line {
  const hasSnapshot = rows
    .flatMap(({ cells }) => cells)
    .some((cell) => (cell.type === 'held' ? cell.isInSnapshot : cell.type === 'compacted'));
  const rare = [
    quiet(hasSnapshot ? '▒ in snapshot  ' : ''),
    ...(drops.length > 0 ? [alert(glyphs.dropped), quiet(' entry dropped  ')] : []),
  ];
  return firstThatFits([[...rare, ...entryLegend], rare], columns);
}
