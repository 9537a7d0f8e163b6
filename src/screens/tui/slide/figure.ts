/** Lays out the picture of a lesson step. Each node has a block of lines: its name, role, log, arrows and notes. */

import type { Slide, SlideRow } from '../../picture/index.js';
import type { Size } from '../layout/layout.js';
import { isDown } from '../panels/node-summary.js';
import type { Scene } from '../scene.js';
import { type Line, paintPlain } from '../terminal/paint.js';
import { bar } from '../text/bar.js';
import { lengthOf, oneLine, quiet, spread, strong } from '../text/format.js';
import { notesOf } from './notes.js';
import { logTiles, middleOf, nameTile, standing } from './tiles.js';

const blockRowsMax = 4;
const roleColumns = '▲ candidate '.length;
const timerColumns = 12;
/** The room that the logs leave for arrows and notes. */
const noteColumns = 29;

export function figureLines(scene: Scene, slide: Slide, { columns, rows }: Size): Line[] {
  // One line is for the indexes, and one for the caption.
  const blockRows = Math.max(1, Math.min(blockRowsMax, Math.floor((rows - 2) / slide.rows.length)));
  const tileRows = Math.max(1, blockRows - 1);
  const top = middleOf(tileRows);
  const blank = (length: number) => Array<Line>(length).fill([]);
  const heading = blank(1);
  const blocks = slide.rows.map(() => blank(blockRows));
  const edge = () => Math.max(0, ...blocks.flat().map(lengthOf));
  /** Adds a column to the right of all that is drawn. */
  const append = (linesOf: (row: SlideRow, at: number) => Line[], left = edge()) => {
    for (const [at, row] of slide.rows.entries()) {
      const block = blocks[at] ?? [];
      for (const [y, line] of linesOf(row, at).entries())
        block[y] = [...spread(block[y] ?? [], [], left), ...line];
    }
  };
  append((row) => nameTile(scene, row, tileRows));
  append((row) => {
    const [role = [], term = []] = standing(scene, slide, row).map((span) => [span, quiet(' ')]);
    const padded = spread(role, [], roleColumns);
    return blockRows > 1 ? [...blank(top), padded, term] : [[...padded, ...term]];
  }, edge() + 1);
  if (slide.shows('timers')) append((row) => [...blank(top), timerLine(row)]);
  if (slide.shows('logs')) {
    const [indexes = [], ...logs] = logTiles(scene, slide, {
      columns: columns - edge() - noteColumns,
      rows: tileRows,
    });
    heading[0] = [...spread([], [quiet('index ')], edge()), ...indexes.flat()];
    append((_, at) => logs[at] ?? []);
  }
  append((_, at) => (blocks[at] ?? []).map((_, y) => [strong(arrowAt(slide, at, y - top))]));
  const left = edge();
  const caption = blank(rows);
  const label = (text: string): Line => [{ ...strong(` ${oneLine(text)} `), fill: 'solid' }];
  for (const [at, row] of slide.rows.entries()) {
    const labels = slide.labels
      .filter(({ node }) => node === row.node.id)
      .map(({ text }) => label(text));
    for (const note of [...notesOf(scene, slide, row), ...labels])
      if (!place(blocks[at] ?? [], note, left, columns, top))
        place(caption, [strong(`${row.node.id} `), ...note], 1, columns);
  }
  for (const { text, node } of slide.labels) if (!node) place(caption, label(text), 1, columns);
  return fitted([...heading, ...blocks.flat(), ...caption], rows);
}

/** Adds a note to the first line from `top` on that has room between `left` and `right`. Returns false if none has. */
function place(lines: Line[], note: Line, left: number, right: number, top = 0): boolean {
  const startIn = (line: Line) => (lengthOf(line) > left ? lengthOf(line) + 2 : left);
  const at = lines.findIndex((line, y) => y >= top && startIn(line) + lengthOf(note) <= right);
  const line = lines[at];
  if (line) lines[at] = [...spread(line, [], startIn(line)), ...note];
  return line !== undefined;
}

/** Gives up blank lines, lowest first, and then says that the rest is missing. */
function fitted(lines: Line[], rows: number): Line[] {
  if (lines.length <= rows) return lines;
  const blank = lines.findLastIndex((line) => /^ *│? *$/.test(paintPlain(line)));
  if (blank >= 0) return fitted(lines.toSpliced(blank, 1), rows);
  return [...lines.slice(0, rows - 1), [quiet(' … a larger terminal shows more')]];
}

function timerLine({ node }: SlideRow): Line {
  const timer = !isDown(node) && node.report?.role !== 'leader' && node.report?.electionTimer;
  return timer
    ? [quiet('timer '), ...bar(timer.leftMs, timer.timeoutMs, timerColumns), quiet(' ')]
    : [];
}

/** Returns a piece of the line that joins senders and receivers, `below` lines under the name of the node in row `at`. */
function arrowAt({ rows, comparisons, messages, shows }: Slide, at: number, below: number): string {
  const arrows = comparisons.length > 0 ? comparisons : messages;
  const ends = rows.map(({ node: { id } }) =>
    arrows.some(({ to }) => to === id) ? '◀' : arrows.some(({ from }) => from === id) ? '─' : '',
  );
  const [first, last] = [ends.findIndex(Boolean), ends.findLastIndex(Boolean)];
  const length = shows('logs') ? 1 : 6;
  const y = at + Math.sign(below) / 2;
  if (!ends[y]) return `${' '.repeat(length)}${first < y && y < last ? '│' : ' '} `;
  return `${ends[y].padEnd(length, '─')}${y === first ? '╮' : y === last ? '╯' : '┤'} `;
}
