/** The terminal UI panel that shows each node's Raft log as a row of cells. log-grid.ts computes the cells. */

import type { ReactNode } from 'react';
import { isSupported, type Supporting } from '../../../core/control/index.js';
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
} from '../../picture/index.js';
import { hasPanel, type Scene, selectedAt, selectedNode, type UiState } from '../scene.js';
import type { Line, Span } from '../terminal/paint.js';
import { cutLine, lengthOf, nodeGlyph, oneLine } from '../text/format.js';
import { Lines } from '../text/lines.js';
import type { Panel, PanelProps } from './panel.js';
import { panelHead } from './panel-head.js';
import { pickNode } from './pick-node.js';
import { visibleNodeRows } from './visible-items.js';

export const logPanel: Panel = {
  name: 'log',
  title: 'log',
  priority: 2,
  heights: ({ view }) =>
    hasPanel(view, 'log') ? [1 + view.nodes.length, 2 + view.nodes.length] : [],
  Show: LogPanel,
  lines: logLines,
  pick: (scene, { columns, rows, column, row }) => ({
    ...pickNode(scene.view, logLines(scene, columns, rows), row),
    ...pickEntry(logLayoutOf(scene, columns), column),
  }),
};

/** Selects the log entry at the clicked column, and closes any entry history that is on display. */
function pickEntry({ grid, starts }: LogLayout, column: number): Partial<UiState> {
  const picked = grid.columns[starts.findLastIndex((start) => start <= column)];
  return picked ? { entry: picked.to, entryHistory: null } : {};
}

function LogPanel({ scene, columns, rows }: PanelProps): ReactNode {
  return <Lines lines={logLines(scene, columns, rows)} columns={columns} rows={rows} />;
}

/** The grid of log entries, with its horizontal geometry in character cells. */
interface LogLayout extends ReturnType<typeof logLabels> {
  readonly grid: LogGrid;
  readonly idColumns: number;
  /** The number of digits reserved for the Raft term in each log entry's cell. */
  readonly digits: number;
  /** The screen column where each cell starts, including its leading gap, followed by the end of the last cell. */
  readonly starts: readonly number[];
  /** The column headings for matchIndex and nextIndex. Empty in a single-node cluster. */
  readonly numbers: readonly string[];
}

/** The markers drawn beside a log entry: `matchIndex` to its right, and `nextIndex` or `dropped` to its left. */
const glyphs: Readonly<Record<LogMark, string>> = { dropped: '×', nextIndex: '▸', matchIndex: '•' };

/** The minimum width at which the headings read `matchIndex` and `nextIndex` instead of `match` and `next`. */
const wholeNamesColumnsMin = 76;
/** The length of a typical command, used to size the log cells. */
const commandChars = 12;

export function logLayoutOf({ view, ui, playback }: Scene, columns: number): LogLayout {
  const idColumns = Math.max(2, ...view.nodes.map(({ id }) => id.length));
  const indent = idColumns + 4;
  const digits = termDigitsOf(view);
  const suffix = columns >= wholeNamesColumnsMin ? 'Index' : '';
  const headings = [`${glyphs.matchIndex}match${suffix}`, ` ${glyphs.nextIndex}next${suffix}`];
  const numbers = view.nodes.length > 1 ? headings : [];
  const width = columns - indent - numbers.join('').length;
  // The minimum width of a log entry on screen: a one-column gap, the digits of its term, and two borders.
  const cell = digits + 3;
  // Recordings contain hardly any command text, so reserve no room for it.
  const usualChars = playback === undefined ? commandChars : 0;
  const countOf = (each: number) => Math.max(1, Math.floor(width / each));
  const grid = logGrid(view, { narrow: countOf(cell), wide: countOf(cell + usualChars) }, ui.entry);
  const labels = logLabels(grid, commandsIn(view, ui.commands), width - grid.columns.length * cell);
  const starts = [indent];
  for (const chars of labels.chars) starts.push((starts.at(-1) ?? 0) + cell + chars);
  return { ...labels, grid, idColumns, digits, starts, numbers };
}

/** Renders the Raft log panel: a heading, one row per node and, if a row is left, a legend. */
export function logLines(scene: Scene, columns: number, rows: number): Line[] {
  const layout = logLayoutOf(scene, columns);
  const body = layout.grid.rows.map((row, at) =>
    withNumbers(nodeLine(scene, layout, row, layout.texts[at] ?? []), row, layout, columns),
  );
  const nodes = visibleNodeRows(body, selectedAt(scene), rows - 1);
  const lines = [headOf(scene, layout, columns), ...nodes, legendOf(scene.view, columns)];
  return lines.slice(0, rows).map((line) => cutLine(line, columns));
}

/** Renders the log panel's heading: a horizontal line, labelled with the indexes of the entries below it. */
function headOf({ ui }: Scene, layout: LogLayout, columns: number): Line {
  const [first, rule] = panelHead(ui, 'log', 'log', columns);
  if (!first || !rule) return first ? [first] : [];
  const numbers = layout.numbers.join('');
  const end = columns - numbers.length;
  const spans: Span[] = [first];
  const ruleTo = (column: number) => ({
    ...rule,
    text: rule.text.slice(lengthOf(spans) - first.text.length, column - first.text.length),
  });
  for (const { start, ...label } of indexLabels(layout, ui.entry, first.text.length, end)) {
    spans.push(ruleTo(start), label);
  }
  return [
    ...spans,
    ruleTo(end - 1),
    { text: numbers.padStart(columns - Math.max(end - 1, lengthOf(spans))) },
  ];
}

interface IndexLabel extends Span {
  readonly start: number;
}

/** Lays out the log index labels between the columns `left` and `right`. Omits less important ones that do not fit. */
function indexLabels(
  { grid, starts, digits }: LogLayout,
  cursor: number | null,
  left: number,
  right: number,
): IndexLabel[] {
  const all = grid.columns.map((column, at) => {
    const { from } = column;
    const isCursor = from === cursor && !isFold(column);
    const isDivergence = from === grid.divergence && !isFold(column);
    const index = isFold(column) ? '…' : `${isDivergence ? '≠' : ''}${from}`;
    const text = isCursor ? `[${index}]` : index;
    const start = Math.max(left, (starts[at] ?? 0) + 2 + digits + Number(isCursor) - text.length);
    const isAfterFold = isFold(grid.columns[at - 1] ?? column);
    const rank = [
      isCursor,
      isDivergence,
      isAfterFold && !isFold(column),
      !isFold(column),
      true,
    ].indexOf(true);
    const tone = isDivergence ? ({ tone: 'alert' } as const) : {};
    return { rank, label: { text, start, isHighlighted: isCursor, ...tone } };
  });
  const endOf = ({ start, text }: IndexLabel) => start + text.length;
  const labels: IndexLabel[] = [];
  for (const { label } of all.sort((a, b) => a.rank - b.rank)) {
    const isFree = labels.every(
      (other) => endOf(other) < label.start || endOf(label) < other.start,
    );
    if (isFree && endOf(label) < right) labels.push(label);
  }
  return labels.sort((a, b) => a.start - b.start);
}

function nodeLine(
  { view, ui }: Scene,
  { grid, chars, idColumns, digits }: LogLayout,
  { node, cells, marks }: LogRow,
  texts: readonly string[],
): Line {
  const isSelected = selectedNode(view, ui) === node;
  const label = `${isSelected ? '>' : ' '} ${node.id.padEnd(idColumns)} ${nodeGlyph(node)}`;
  const tone = node.state === 'running' ? {} : ({ tone: 'quiet' } as const);
  const body = cells.flatMap((cell, at) => {
    const column = grid.columns[at];
    const term =
      column && isFold(column) ? '…' : String((cell.type === 'held' ? cell.term : null) ?? '?');
    const room = chars[at] ?? 0;
    const command = room > 0 ? cut(` ${oneLine(texts[at] ?? '')}`, room) : '';
    const text =
      term.slice(-digits).padStart(digits) + command + ' '.repeat(room - widthOf(command));
    const spans = cellSpans(cell, text, digits).map((span) => ({ ...span, ...tone }));
    return [gapOf(marks[at - 1] ?? [], marks[at] ?? []), ...spans];
  });
  return [{ text: label, isHighlighted: isSelected }, ...body];
}

/**
 * Picks the one symbol that fits between two log cells. In order of priority, it marks a dropped entry, nextIndex or
 * matchIndex. Hiding either index loses nothing, because both also appear as numbers at the end of the row.
 */
function gapOf(before: readonly LogMark[], after: readonly LogMark[]): Span {
  if (after.includes('dropped')) return { text: glyphs.dropped, tone: 'alert' };
  if (after.includes('nextIndex')) return { text: glyphs.nextIndex, tone: 'strong' };
  return { text: before.includes('matchIndex') ? glyphs.matchIndex : ' ' };
}

function cellSpans(cell: LogCell, text: string, digits: number): Span[] {
  if (cell.type !== 'held') {
    const width = widthOf(text) + 2;
    const empty = cell.type === 'compacted' ? '▒'.repeat(width) : '·'.padStart(digits + 1);
    return [{ text: empty.padEnd(width), tone: 'quiet' }];
  }
  const term = cell.term === null ? {} : { term: cell.term };
  if (cell.isInSnapshot) return [{ text: `▒${text}▒`, ...term }];
  if (cell.isCommitted === null) return [{ text: ` ${text} `, ...term }];
  if (!cell.isCommitted) return [{ text: `(${text})`, ...term }];
  return [
    { text: '▐', ...term },
    { text, ...term, isHighlighted: true },
    { text: '▌', ...term },
  ];
}

/** Appends the leader's matchIndex and nextIndex for a node to that node's log row, right-aligned. */
function withNumbers(
  line: Line,
  { progress }: LogRow,
  { numbers }: LogLayout,
  columns: number,
): Line {
  if (!progress) return line;
  const next = ` ${progress.nextIndex}`.padStart(numbers[1]?.length ?? 0);
  return [...line, { text: `${progress.matchIndex}${next}`.padStart(columns - lengthOf(line)) }];
}

const legends = [
  '▐1▌ committed entry of term 1  (1) not known to be  ▒ in snapshot  … folded  ≠ logs differ  × an entry was dropped',
  '▐term▌ committed  (term) maybe not  ▒ snapshot  … folded  ≠ differ  × dropped',
  '▐▌ committed  () maybe not  ▒ snapshot  ≠ differ  × dropped',
];

function legendOf(view: Supporting, columns: number): Line {
  const texts = isSupported(view, 'snapshot')
    ? legends
    : legends.map((text) => text.replace(/▒[a-z ]+ {2}/, ''));
  const text = texts.find(({ length }) => length <= columns) ?? texts.at(-1) ?? '';
  return [{ text, tone: 'quiet' }];
}
