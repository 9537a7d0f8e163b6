/** The tiles of a slide: one for each node, and one for each entry of its log. */

import { type Slide, type SlideCell, type SlideRow, widthOf } from '../../picture/index.js';
import type { Size } from '../layout/layout.js';
import { isDown } from '../panels/node-summary.js';
import type { Line, Span } from '../terminal/paint.js';
import { lengthOf, quiet, strong } from '../text/format.js';

export type CommandAt = (entry: Pick<SlideCell, 'index' | 'term'>) => string;

/** The edges tell the three kinds of tile apart in a terminal without colours. */
const edges = { pointed: '[]', plain: '││', dimmed: '  ' };
/** The room that commands leave on the right. Those of pointed entries may take that of the notes. */
const [arrowColumns, noteColumns] = [3, 20];

function tile(texts: string[], { columns, rows }: Size, ends: string, style: Partial<Span>) {
  return Array.from({ length: rows }, (_, row): Line => {
    const at = row - Math.floor((rows - 1) / 2);
    const edge = (text = '') => ({ ...style, text, standsForFill: text !== '✓' });
    const middle = { ...style, text: centred(texts[at] ?? '', columns - 2) };
    return [edge(ends[0]), middle, edge(at === 0 ? ends.at(-1) : ends[1])];
  });
}

function centred(text: string, columns: number): string {
  const spare = Math.max(0, columns - widthOf(text));
  return ' '.repeat(Math.ceil(spare / 2)) + text + ' '.repeat(Math.floor(spare / 2));
}

export function nameTile({ node, emphasis }: SlideRow, rows: number): Line[] {
  const tone = isDown(node) ? 'alert' : emphasis === 'dimmed' ? 'quiet' : 'strong';
  const fill = emphasis === 'pointed' ? 'solid' : 'soft';
  return tile([node.id], { columns: 2 + 2 * rows, rows }, edges[emphasis], { tone, fill });
}

function cellTile(cell: SlideCell, texts: string[], size: Size): Line[] {
  const { term, emphasis } = cell;
  const style = emphasis === 'pointed' ? strong : quiet;
  if (cell.isCompacted) return Array(size.rows).fill([style('▒'.repeat(size.columns))]);
  if (term === null) return tile([], size, emphasis === 'pointed' ? '[]' : '  ', style(''));
  const ends = edges[emphasis] + (cell.isCommitted ? '✓' : '');
  return tile(texts, size, ends, { term, fill: emphasis === 'dimmed' ? 'soft' : 'solid' });
}

/** Returns each index's heading and tiles, at least `size` large. Old entries give up their commands to fit `room`. */
export function logColumns(slide: Slide, commandAt: CommandAt, size: Size, room: number) {
  const columnAt = (at: number, hasCommands: boolean) => {
    const cells = slide.rows.flatMap(({ cells }) => cells[at] ?? []);
    const isPointed = cells.some(({ emphasis }) => emphasis === 'pointed');
    const textsOf = (cell: SlideCell) => {
      const texts = [String(cell.term ?? ''), hasCommands ? commandAt(cell) : ''];
      return size.rows > 1 ? texts : [texts.join(' ').trim()];
    };
    const columns = Math.max(size.columns, 2 + Math.max(...cells.flatMap(textsOf).map(widthOf)));
    const head = (isPointed ? strong : quiet)(`${centred(String(slide.indexes[at]), columns)} `);
    const tiles = cells.map((one) => cellTile(one, textsOf(one), { ...size, columns }));
    return { at, isPointed, head, tiles };
  };
  const grid = slide.indexes.map((_, at) => columnAt(at, true));
  const spare = () => room - lengthOf(grid.map(({ head }) => head));
  for (const { at, isPointed } of grid.toSorted((a, b) => +a.isPointed - +b.isPointed))
    if (spare() < (isPointed ? arrowColumns : noteColumns)) grid[at] = columnAt(at, false);
  return grid;
}
