/** Lays out the picture of a lesson step. Each node has a block of lines: its name, role, log, arrows and notes. */

import { inEngineWords } from '../../../core/control/index.js';
import { commandsIn, phaseOf, phaseText, type Slide, slideCommand } from '../../picture/index.js';
import type { Size } from '../layout/layout.js';
import { isDown, termSpan } from '../panels/node-summary.js';
import type { Scene } from '../scene.js';
import { type Line, paintPlain } from '../terminal/paint.js';
import { bar } from '../text/bar.js';
import { alert, cutLine, lengthOf, oneLine, quiet, spread, strong } from '../text/format.js';
import { notesOf, toned } from './notes.js';
import { type CommandAt, logColumns, nameTile } from './tiles.js';

const blockRowsMax = 4;
/** The room for a role, a term and the longest timer, and that which the logs try to leave for notes. */
const widths = { role: 11, term: 7, timer: 14, notes: 28 };
/** Logs of up to this many entries leave room for the term beside the role. */
const shortLogMax = 3;

type Area = Record<'top' | 'left' | 'columns', number>;

const blank = (rows: number) => Array<Line>(rows).fill([]);

export function figureLines(scene: Scene, slide: Slide, { columns, rows }: Size): Line[] {
  // One line is for the indexes, and one for the caption.
  const blockRows = Math.max(1, Math.min(blockRowsMax, Math.floor((rows - 2) / slide.rows.length)));
  const tileRows = Math.max(1, blockRows - 1);
  const top = Math.floor((tileRows - 1) / 2);
  // The logs at the step's start decide, so that a new entry moves nothing.
  const last = Math.max(...Object.values(slide.start.reports).map((one) => one?.lastLogIndex ?? 0));
  const isShort = last <= shortLogMax && !slide.shows('commands');
  const blocks = slide.rows.map(() => blank(blockRows));
  const append = (column: Line[][], from = 0) => appendColumn(blocks, column, from);
  append(slide.rows.map((row) => nameTile(row, tileRows)));
  append(standings(scene, slide, blockRows === 1 || (isShort && tileRows === 1)), top);
  const logLeft = append(slide.shows('timers') ? timers(slide) : [], top);
  const commandOf = commandsIn(scene.view, scene.ui.commands);
  const commandAt: CommandAt = ({ index, term }) =>
    slide.shows('commands') ? oneLine(slideCommand(commandOf(index, term ?? 0) ?? '')) : '';
  const share = (columns - logLeft - widths.notes) / Math.max(last + 1, slide.indexes.length);
  const cell = { rows: tileRows, columns: share >= 8 && tileRows > 2 ? 7 : share >= 6 ? 5 : 3 };
  const grid = slide.shows('logs') ? logColumns(slide, commandAt, cell, columns - logLeft) : [];
  for (const { tiles } of grid) append(tiles.map((one) => one.map((row) => [...row, quiet(' ')])));
  const left = append(blocks.map((one, at) => one.map((_, y) => [arrowAt(slide, at, y - top)])));
  const heads = [quiet('index '.padStart(logLeft)), ...grid.map(({ head }) => head)];
  const indexes = grid.length > 0 ? heads : [];
  const notes = slide.rows.map((row) => notesOf(scene, slide, row, commandAt));
  const lines = annotated(blocks, slide, notes, indexes, { top, left, columns });
  return fitted([indexes, ...lines], rows);
}

/** Puts notes and labels beside their nodes. The others, and those that find no room, go into a caption below. */
function annotated(blocks: Line[][], slide: Slide, notes: Line[][], indexes: Line, area: Area) {
  const { top, left, columns } = area;
  const caption = blank(slide.labels.length + notes.flat().length);
  const label = (text: string): Line => [{ text: ` ${oneLine(text)} `, fill: 'solid' }];
  const addLabel = ({ text, node, entries }: Slide['labels'][number]) => {
    const at = entries && indexes.length > 0 ? slide.indexes.indexOf(entries.from) : -1;
    const note = label(at < 0 ? text : `↑ ${text}`);
    const start = at < 0 ? left : lengthOf(indexes.slice(0, at + 1));
    // Below the logs, the label would point at the lowest cell, even if it is not about that one.
    const lowest = slide.rows.findLastIndex(({ cells }) => cells[at]?.emphasis === 'pointed');
    const beside = node ? slide.rows.findIndex((row) => row.node.id === node) : lowest;
    if (node || (beside >= 0 && beside < blocks.length - 1)) notes[beside]?.push(label(text));
    else if (!place(caption, note, start, columns)) place(caption, label(text), 0, columns);
  };
  slide.labels.forEach(addLabel);
  for (const [at, row] of slide.rows.entries()) {
    const rest = notes[at]?.filter((note) => !place(blocks[at] ?? [], note, left, columns, top));
    for (const note of rest ?? [])
      place(caption, cutLine([strong(` ${row.node.id} ← `), ...note], columns), 0, columns);
  }
  return [...blocks.flat(), ...caption];
}

/** Adds lines to the right of each block, from its line `top` on. Returns the new width of the blocks. */
function appendColumn(blocks: Line[][], column: Line[][], top: number): number {
  const width = () => Math.max(0, ...blocks.flat().map(lengthOf));
  const left = width();
  for (const [at, block] of blocks.entries())
    blocks[at] = block.map((line, y) => spread(line, [], left).concat(column[at]?.[y - top] ?? []));
  return width();
}

/** Adds a note to the first line from `top` on that has room between `left` and `right`. Returns false if none has. */
function place(lines: Line[], note: Line, left: number, right: number, top = 0): boolean {
  const startIn = (line: Line) => (lengthOf(line) > left ? lengthOf(line) + 2 : left);
  const at = lines.findIndex((line, y) => y >= top && startIn(line) + lengthOf(note) <= right);
  if (lines[at]) lines[at] = [...spread(lines[at], [], startIn(lines[at])), ...note];
  return at >= 0;
}

/** Gives up blank lines, lowest first, and then says that the rest is missing. */
function fitted(lines: Line[], rows: number): Line[] {
  if (lines.length <= rows) return [...lines, ...blank(rows - lines.length)];
  const spare = lines.findLastIndex((line) => /^ *│? *$/.test(paintPlain(line)));
  if (spare >= 0) return fitted(lines.toSpliced(spare, 1), rows);
  return [[...(lines[0] ?? []), quiet(' more in a larger terminal')], ...lines.slice(1, rows)];
}

/** Draws each node's role and term. Only the leader and faults keep their symbols, which could pass for votes. */
function standings({ view, ui }: Scene, { rows, shows }: Slide, isOneLine: boolean): Line[][] {
  return rows.map(({ node, emphasis }) => {
    const text = phaseText(phaseOf(node), view).replace(/^[●○▲△] /, '');
    const style = /follower|learner/.test(phaseOf(node)) ? { text } : strong(text);
    const role = isDown(node) ? [alert(text)] : toned(shows('roles') ? [style] : [], emphasis);
    const term = shows('terms') ? [termSpan(node, inEngineWords(view, 'term '))] : [];
    const mark = strong(node.id === ui.selected ? '◂' : ' ');
    const first = spread([mark, ...role], [quiet(' ')], widths.role);
    const second = spread(toned(term, emphasis), [quiet(' ')], widths.term);
    return isOneLine ? [[...first, ...second]] : [first, [quiet(' '), ...second]];
  });
}

/** All timers have the same scale, so the shortest bar is the first to run out. */
function timers({ rows }: Slide): Line[][] {
  const isTimed = ({ node }: Slide['rows'][number]) => !isDown(node) && phaseOf(node) !== 'leader';
  const all = rows.map((row) => (isTimed(row) ? row.node.report?.electionTimer : null));
  const longest = Math.max(...all.map((one) => one?.timeoutMs ?? 0));
  const lineOf = (ms: number) => [quiet('timer '), ...bar(ms, longest, widths.timer), quiet(' ')];
  return all.map((one) => (one ? [lineOf(one.leftMs)] : []));
}

/** Returns a piece of the line that joins senders and receivers, `below` lines under the name of the node in row `at`. */
function arrowAt({ rows, comparisons, messages, shows }: Slide, at: number, below: number) {
  const arrows = comparisons.length > 0 ? comparisons : messages;
  const has = (end: 'from' | 'to', id: string) => arrows.some((one) => one[end] === id);
  const ends = rows.map(({ node: { id } }) => (has('to', id) ? '◀' : has('from', id) ? '─' : ''));
  const [first, last] = [ends.findIndex(Boolean), ends.findLastIndex(Boolean)];
  const length = shows('logs') ? 1 : 3;
  const y = at + Math.sign(below) / 2;
  if (!ends[y]) return strong(`${' '.repeat(length)}${first < y && y < last ? '│' : ' '} `);
  return strong(`${ends[y].padEnd(length, '─')}${y === first ? '╮' : y === last ? '╯' : '┤'} `);
}
