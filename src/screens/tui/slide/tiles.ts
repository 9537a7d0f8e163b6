/** The left side of a slide: a tile for each node and for each entry of its log. */

import { inEngineWords } from '../../../core/control/index.js';
import {
  commandsIn,
  phaseOf,
  phaseText,
  type Slide,
  type SlideCell,
  type SlideRow,
  slideCommand,
  widthOf,
} from '../../picture/index.js';
import type { Size } from '../layout/layout.js';
import { selectionMark } from '../panels/node-rows.js';
import { isDown, termSpan } from '../panels/node-summary.js';
import type { Scene } from '../scene.js';
import type { Line, Span } from '../terminal/paint.js';
import { alert, lengthOf, oneLine, quiet, spread, strong } from '../text/format.js';

/** The edges tell the three kinds of tile apart in a terminal without colours. */
const edges = { pointed: '[]', plain: '││', dimmed: '  ' };

function tile(
  texts: string[],
  { columns, rows }: Size,
  emphasis: SlideCell['emphasis'],
  style: Partial<Span>,
  isChecked = false,
): Line[] {
  const [open = '', close = ''] = edges[emphasis];
  return Array.from({ length: rows }, (_, row) => {
    const at = row - middleOf(rows);
    const edge = { ...style, standsForFill: true };
    const text = centred(texts[at] ?? '', columns - 2);
    const end = isChecked && at === 0 ? { ...style, text: '✓' } : { ...edge, text: close };
    return [{ ...edge, text: open }, { ...style, text }, end];
  });
}

/** Returns the row of a tile that has its name or term. */
export function middleOf(rows: number): number {
  return Math.floor((rows - 1) / 2);
}

function centred(text: string, columns: number): string {
  const spare = Math.max(0, columns - widthOf(text));
  return ' '.repeat(Math.ceil(spare / 2)) + text + ' '.repeat(Math.floor(spare / 2));
}

export function nameTile({ ui }: Scene, { node, emphasis }: SlideRow, rows: number): Line[] {
  const tone = isDown(node) ? 'alert' : emphasis === 'dimmed' ? 'quiet' : 'strong';
  const fill = emphasis === 'pointed' ? 'solid' : 'soft';
  return tile([node.id], { columns: node.id.length + 2 * rows, rows }, emphasis, {
    tone,
    fill,
  }).map((line, row) => [
    node.id === ui.selected && row === middleOf(rows) ? selectionMark : quiet(' '),
    ...line,
  ]);
}

/** Returns a node's role and its term, as far as they are revealed. */
export function standing({ view }: Scene, { shows }: Slide, { node, emphasis }: SlideRow): Span[] {
  const text = shows('roles') || isDown(node) ? phaseText(phaseOf(node), view) : '';
  const role = phaseOf(node) === 'follower' ? { text } : strong(text);
  const term = shows('terms') ? termSpan(node, inEngineWords(view, 'term ')) : quiet('');
  const toned = (span: Span) => (emphasis === 'dimmed' ? quiet(span.text) : span);
  return [isDown(node) ? alert(text) : toned(role), toned(term)];
}

/** Draws the indexes, and then each node's log above the entries that it has lost. `room.rows` is a cell's height. */
export function logTiles(scene: Scene, slide: Slide, room: Size): Line[][] {
  const grid = fittedColumns(scene, slide, room);
  const indexes = grid.map(({ index, columns, isPointed }) =>
    (isPointed ? strong : quiet)(`${centred(String(index), columns)} `),
  );
  const logs = slide.rows.map(({ node, deleted }, at) => {
    const tiles = grid.map(({ cells, columns }) => cellTile(cells[at], { ...room, columns }));
    const lines = Array.from({ length: room.rows }, (_, row) =>
      tiles.flatMap((one) => [...(one[row] ?? []), quiet(' ')]),
    );
    if (deleted.length === 0) return lines;
    const struck = deleted.flatMap(({ index, term }): Line => {
      const { columns = 0, hasCommands = false } = grid.find((one) => one.index === index) ?? {};
      const text = `✗${term} ${hasCommands ? commandAt(scene, index, term) : ''}`.trim();
      return [{ text: text.padEnd(columns), term, isStruck: true }, quiet(' ')];
    });
    const indent = lengthOf(
      indexes.slice(
        0,
        grid.filter(({ index }) => deleted.every((one) => index < one.index)).length,
      ),
    );
    const words = [alert(`${node.id} lost `)];
    return [...lines, [...spread([], words, indent), ...struck]];
  });
  return [[indexes], ...logs];
}

function commandAt({ view, ui }: Scene, index: number, term: number | null): string {
  return oneLine(slideCommand(commandsIn(view, ui.commands)(index, term ?? 0) ?? ''));
}

/** Where room is short, cells get narrower, then those that are not pointed at lose their commands, oldest first. */
function fittedColumns(scene: Scene, { indexes, rows, shows, start }: Slide, room: Size) {
  // The logs at the step's start set the width, so that a new entry does not move the others.
  const count = Math.max(
    indexes.length,
    ...Object.values(start.reports).map((one) => (one?.lastLogIndex ?? 0) + 1),
  );
  const columnsUsual =
    [9, 7, 5].find((each) => each <= 3 + 2 * room.rows && (each + 1) * count <= room.columns) ?? 3;
  const gridFrom = (firstCommand: number) =>
    indexes.map((index, at) => {
      const own = rows.flatMap(({ cells }) => cells[at] ?? []);
      const isPointed = own.some(({ emphasis }) => emphasis === 'pointed');
      const hasCommands =
        shows('commands') && at + (isPointed ? indexes.length : 0) >= firstCommand;
      const cells = own.map((cell) => {
        const texts = [
          String(cell.term ?? ''),
          hasCommands ? commandAt(scene, index, cell.term) : '',
        ];
        return { ...cell, texts: room.rows > 1 ? texts : [texts.join(' ').trim()] };
      });
      const widths = cells.flatMap(({ texts }) => texts.map((text) => widthOf(text) + 2));
      return { index, cells, isPointed, hasCommands, columns: Math.max(columnsUsual, ...widths) };
    });
  const grids = Array.from({ length: 2 * indexes.length }, (_, at) => gridFrom(at));
  return (
    grids.find((grid) => grid.reduce((sum, { columns }) => sum + columns + 1, 0) <= room.columns) ??
    gridFrom(grids.length)
  );
}

function cellTile(cell: (SlideCell & { texts: string[] }) | undefined, size: Size): Line[] {
  if (!cell) return [];
  const { term, emphasis, texts } = cell;
  if (term !== null) {
    const style = { term, fill: emphasis === 'dimmed' ? 'soft' : 'solid' } as const;
    return tile(texts, size, emphasis, style, cell.isCommitted);
  }
  const tone = emphasis === 'pointed' ? 'strong' : 'quiet';
  if (cell.isCompacted) return Array(size.rows).fill([{ text: '▒'.repeat(size.columns), tone }]);
  return tile([], size, emphasis === 'pointed' ? emphasis : 'dimmed', { tone });
}
