/**
 * Lays out the picture of a lesson step. Each node has a block of lines, which is filled from left to right:
 *
 *                     index  1   2                        the heading
 *     │n1│ ★ leader  term 2 │1│ │2│ ─╮ AppendEntries      a block: name, role, term, log, arrow, notes
 *     │n2│ follower  term 2 │1│     ◀╯ ✓ accepts
 *                            ↑ a label                    the caption
 */

import { commandsIn, type Slide, slideCommand } from '../../picture/index.js';
import type { Size } from '../layout/layout.js';
import type { Scene } from '../scene.js';
import { type Line, paintPlain } from '../terminal/paint.js';
import { oneLine, quiet } from '../text/format.js';
import { annotate } from './annotations.js';
import { arrowColumn } from './arrows.js';
import { Blocks, blankLines } from './blocks.js';
import { notesOf } from './notes.js';
import { roleColumn, timerColumn } from './status.js';
import { type CommandAt, logColumns, nameTile } from './tiles.js';

const blockRowsMax = 4;
const headingAndCaptionRows = 2;
/** The width that the logs try to leave for notes. */
const notesColumns = 28;
/** Logs of up to this many entries leave room for the term beside the role. */
const shortLogMax = 3;
const tileGap = ' ';

/** The vertical layout, which is the same for every node. */
interface Heights {
  readonly blockRows: number;
  readonly tileRows: number;
  /** The line of a block that has the node's name. Its role, arrow and notes start on the same line. */
  readonly nameLine: number;
}

export function figureLines(scene: Scene, slide: Slide, size: Size): Line[] {
  const heights = heightsFor(slide.rows.length, size.rows);
  const { blockRows, tileRows, nameLine } = heights;
  const commandAt = commandLookup(scene, slide);

  const blocks = new Blocks(slide.rows.length, blockRows);
  blocks.append(slide.rows.map((row) => nameTile(row, tileRows)));
  blocks.append(roleColumn(scene, slide, isTermBesideRole(slide, heights)), nameLine);
  if (slide.shows('timers')) blocks.append(timerColumn(slide), nameLine);
  const heading = slide.shows('logs')
    ? appendLogs(blocks, slide, commandAt, { columns: size.columns, rows: tileRows })
    : [];
  blocks.append(arrowColumn(slide, blockRows, nameLine));

  const notes = slide.rows.map((row) => notesOf(scene, slide, row, commandAt));
  const caption = annotate(blocks, slide, notes, { heading, nameLine, columns: size.columns });
  return fitToHeight([heading, ...blocks.lines(), ...caption], size.rows);
}

function heightsFor(nodeCount: number, rows: number): Heights {
  const rowsPerNode = Math.floor((rows - headingAndCaptionRows) / nodeCount);
  const blockRows = Math.max(1, Math.min(blockRowsMax, rowsPerNode));
  // A block's last line keeps its tiles apart from those below, unless it is the only one.
  const tileRows = Math.max(1, blockRows - 1);
  return { blockRows, tileRows, nameLine: Math.floor((tileRows - 1) / 2) };
}

function commandLookup({ view, ui }: Scene, slide: Slide): CommandAt {
  if (!slide.shows('commands')) return () => '';
  const commandOf = commandsIn(view, ui.commands);
  return ({ index, term }) => oneLine(slideCommand(commandOf(index, term ?? 0) ?? ''));
}

/** The term goes below the role to leave the logs more width. Beside flat tiles, it does so only if they need it. */
function isTermBesideRole(slide: Slide, { blockRows, tileRows }: Heights): boolean {
  if (blockRows === 1) return true;
  const areLogsNarrow = longestLogAtStart(slide) <= shortLogMax && !slide.shows('commands');
  return tileRows === 1 && areLogsNarrow;
}

/** The layout depends on the logs at the step's start, so that a new entry moves nothing. */
function longestLogAtStart({ start }: Slide): number {
  return Math.max(...Object.values(start.reports).map((report) => report?.lastLogIndex ?? 0));
}

/** Appends a column of tiles for each index, and returns the heading. `size` has the figure's width and a tile's height. */
function appendLogs(blocks: Blocks, slide: Slide, commandAt: CommandAt, size: Size): Line {
  const left = blocks.width();
  const room = size.columns - left;
  const tileSize = { columns: tileWidth(slide, room, size.rows), rows: size.rows };
  const columns = logColumns(slide, commandAt, tileSize, room);
  const withGap = (tile: Line[]) => tile.map((line) => [...line, quiet(tileGap)]);
  for (const { tiles } of columns) blocks.append(tiles.map(withGap));
  return [quiet('index '.padStart(left)), ...columns.map(({ head }) => head)];
}

/** Returns the widest tile that leaves room for the notes. Widths are odd, so that a single digit is centred. */
function tileWidth(slide: Slide, room: number, tileRows: number): number {
  // Counting one more entry keeps the width when the step appends one.
  const indexCount = Math.max(longestLogAtStart(slide) + 1, slide.indexes.length);
  const widthMax = (room - notesColumns) / indexCount - tileGap.length;
  const widths = tileRows > 2 ? [7, 5] : [5];
  return widths.find((width) => width <= widthMax) ?? 3;
}

/** Returns exactly `rows` lines. It drops empty lines first, from the bottom, and says so if it must drop others. */
function fitToHeight(lines: Line[], rows: number): Line[] {
  if (lines.length <= rows) return [...lines, ...blankLines(rows - lines.length)];
  const lastEmpty = lines.findLastIndex(isEmpty);
  if (lastEmpty >= 0) return fitToHeight(lines.toSpliced(lastEmpty, 1), rows);
  const [first = [], ...others] = lines;
  return [[...first, quiet(' more in a larger terminal')], ...others.slice(0, rows - 1)];
}

/** A line that only continues an arrow counts as empty, because the arrow stays connected without it. */
function isEmpty(line: Line): boolean {
  return /^ *│? *$/.test(paintPlain(line));
}
