/**
 * Lays out the picture of a lesson step. Each node has a block of lines, which is filled from left to right:
 *
 *                     index  1   2                        the heading
 *     │n1│ ★ leader  term 2 [1] (2) ─╮ AppendEntries      a block: name, role, term, log, arrow, notes
 *     │n2│ follower  term 2 [1]     ◀╯ ✓ accepts
 *                            ↑ a label                    the caption
 */

import { commandsIn, type Slide, slideCommand, widthOf } from '../../picture/index.ts';
import type { Size } from '../layout/layout.ts';
import type { Scene } from '../scene.ts';
import { type Line, paintPlain } from '../terminal/paint.ts';
import { entryLegend, hollowLegend } from '../text/entry-look.ts';
import { firstThatFits, oneLine, quiet, spread, strong } from '../text/format.ts';
import { annotate } from './annotations.ts';
import { arrowColumn } from './arrows.ts';
import { Blocks, blankLines, type Column } from './blocks.ts';
import { notesOf } from './notes.ts';
import { Rings } from './rings.ts';
import { roleColumn, timerColumn } from './status.ts';
import {
  diskColumn,
  diskHeading,
  leaseColumn,
  leaseHeading,
  majorityColumn,
  majorityLegend,
} from './subject-columns.ts';
import { type CommandAt, gapColumns, logColumns, margins, nameTile } from './tiles.ts';

const blockRowsMax = 4;
const headingAndCaptionRows = 2;
/** The width that the logs try to leave for notes. */
const notesColumns = 28;
/** Logs of up to this many entries leave room for the term beside the role. */
const shortLogMax = 3;
/** The lines that may go, in order: those without which arrows and rings stay connected, and then the edges of rings. */
const gapsToDrop = [/^[ │┃█░✗]*$/, /^[ │┃█░✗━┏┓┗┛╋]*$/];

/** The vertical layout, which is the same for every node. */
interface Heights {
  readonly blockRows: number;
  readonly tileRows: number;
  /** The line of a block that has the node's name. Its role, arrow and notes start on the same line. */
  readonly nameLine: number;
}

export function figureLines(scene: Scene, slide: Slide, size: Size): Line[] {
  const supposed =
    slide.supposition === '' ? [] : [[strong(oneLine(`Suppose ${slide.supposition}`))]];
  const legend = majorityLegend(slide);
  const heights = heightsFor(slide.rows.length, size.rows - Math.max(0, legend.length - 1));
  const { blockRows, tileRows, nameLine } = heights;
  const commandAt = commandLookup(scene, slide);

  const blocks = new Blocks(slide.rows.length, blockRows);
  blocks.append(majorityColumn(slide, blockRows));
  blocks.append(slide.rows.map((row) => nameTile(row, tileRows)));
  blocks.append(roleColumn(scene, slide, isTermBesideRole(slide, heights)), nameLine);
  if (slide.shows('timers')) blocks.append(timerColumn(slide), nameLine);
  const room = { columns: size.columns, rows: tileRows };
  const { heading, entryLefts } = appendSubject(blocks, slide, commandAt, room);
  blocks.append(arrowColumn(slide, blockRows, nameLine));

  const notes = slide.rows.map((row) => notesOf(scene, slide, row, commandAt));
  const caption = annotate(blocks, slide, notes, { entryLefts, nameLine, columns: size.columns });
  const hasLegend = slide.shows('logs') && slide.showsCommitment && !slide.leases;
  const all = [...supposed, heading, ...blocks.lines(), ...legend, ...caption];
  const lines = fitToHeight(all, size.rows);
  return hasLegend ? withLegend(lines, size.columns) : lines;
}

/** Appends the leases, the disks or the logs. Returns their heading, and where the indexes of the logs start. */
function appendSubject(blocks: Blocks, slide: Slide, commandAt: CommandAt, size: Size) {
  const indent = quiet(' '.repeat(blocks.width()));
  const append = (column: Column, heading: Line) => {
    blocks.append(column);
    return { heading: [indent, ...heading], entryLefts: [] };
  };
  if (slide.leases) return append(leaseColumn(slide.leases), leaseHeading(slide.leases));
  if (slide.shows('disks')) return append(diskColumn(slide), diskHeading);
  if (slide.shows('logs')) return appendLogs(blocks, slide, commandAt, size);
  return { heading: [], entryLefts: [] };
}

/** Puts the legend of the entries beside the heading, or else on a spare last line, or else shortens it. */
function withLegend(lines: Line[], columns: number): Line[] {
  const [heading = []] = lines;
  const beside = (legend: Line) => spread([...heading, quiet(' ')], legend, columns);
  const fits = widthOf(paintPlain(beside(entryLegend))) <= columns;
  if (!fits && paintPlain(lines.at(-1) ?? []).trim() === '')
    return lines.with(-1, spread([], entryLegend, columns));
  return lines.with(
    0,
    firstThatFits([beside(entryLegend), beside(hollowLegend), heading], columns),
  );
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

/**
 * Appends a column of tiles for each index. `size` has the figure's width and a tile's height. Returns the heading,
 * and the screen column at which each index starts.
 */
function appendLogs(blocks: Blocks, slide: Slide, commandAt: CommandAt, size: Size) {
  const rings = new Rings(slide);
  const heading = [quiet('index'.padStart(blocks.width()))];
  const entryLefts: number[] = [];
  const appendGap = (at: number) => {
    const gapOf = (row: number): Line[] => [
      ...Array<Line>(size.rows).fill([strong(rings.leftOf(row, at))]),
      [strong(rings.cornerOf(row + 1, at))],
    ];
    blocks.append(slide.rows.map((_, row) => gapOf(row)));
    heading.push(strong(rings.cornerOf(0, at)));
  };
  appendGap(0);
  const room = size.columns - blocks.width();
  const tileSize = { columns: tileWidth(slide, room, size.rows), rows: size.rows };
  for (const { at, isPointed, columns, tiles } of logColumns(slide, commandAt, tileSize, room)) {
    entryLefts.push(blocks.width());
    const below = (row: number) => [strong(rings.above(row + 1, at).repeat(columns))];
    blocks.append(tiles.map((tile, row) => [...tile, below(row)]));
    const index = String(slide.indexes[at]);
    heading.push(
      (isPointed ? strong : quiet)(margins(index, columns, rings.above(0, at)).join(index)),
    );
    appendGap(at + 1);
  }
  return { heading, entryLefts };
}

/** Returns the widest tile that leaves room for the notes. Widths are odd, so that a single digit is centred. */
function tileWidth(slide: Slide, room: number, tileRows: number): number {
  // Counting one more entry keeps the width when the step appends one.
  const indexCount = Math.max(longestLogAtStart(slide) + 1, slide.indexes.length);
  const widthMax = (room - notesColumns) / indexCount - gapColumns;
  const widths = tileRows > 2 ? [7, 5] : [5];
  return widths.find((width) => width <= widthMax) ?? 3;
}

/** Returns exactly `rows` lines. It drops the gaps between nodes first, from the bottom, and says so if it must drop others. */
function fitToHeight(lines: Line[], rows: number): Line[] {
  if (lines.length <= rows) return [...lines, ...blankLines(rows - lines.length)];
  const texts = lines.map(paintPlain);
  for (const gap of gapsToDrop) {
    const at = texts.findLastIndex((text) => gap.test(text));
    if (at >= 0) return fitToHeight(lines.toSpliced(at, 1), rows);
  }
  const [first = [], ...others] = lines;
  return [[...first, quiet(' more in a larger terminal')], ...others.slice(0, rows - 1)];
}
