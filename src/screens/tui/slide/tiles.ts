/** The tiles of a slide: one for each node, and one for each entry of its log. */

import { type Slide, type SlideCell, type SlideRow, widthOf } from '../../picture/index.ts';
import type { Size } from '../layout/layout.ts';
import { isDown } from '../panels/node-summary.ts';
import type { Line, Span } from '../terminal/paint.ts';
import { entryLook } from '../text/entry-look.ts';
import { quiet, strong } from '../text/format.ts';

export type CommandAt = (entry: Pick<SlideCell, 'index' | 'term'>) => string;

/** The room that commands leave on the right. Those of pointed entries may take that of the notes. */
const [arrowColumns, noteColumns, longNoteColumns] = [3, 20, 32];
/** The gap beside a tile, in which a ring may run. */
export const gapColumns = 1;

/** The left end, the padding and the right end of a tile's lines. `only` is for a tile of a single line. */
type Outline = Readonly<Record<'only' | 'top' | 'middle' | 'bottom', string>>;

const sides = (ends: string): Outline => ({ only: ends, top: ends, middle: ends, bottom: ends });
/** A tall tile's parentheses grow into a dashed box. */
const hollow: Outline = { only: '( )', top: '╭╌╮', middle: '╎ ╎', bottom: '╰╌╯' };
const plain: Outline = { only: '| |', top: '┌─┐', middle: '│ │', bottom: '└─┘' };
const ring: Outline = { only: '[ ]', top: '┏━┓', middle: '┃ ┃', bottom: '┗━┛' };

function tile(texts: Span[], { columns, rows }: Size, outline: Outline, edge: Partial<Span>) {
  return Array.from({ length: rows }, (_, row): Line => {
    const place = row === 0 ? 'top' : row === rows - 1 ? 'bottom' : 'middle';
    const [left = '', padding = ' ', right = ''] = outline[rows === 1 ? 'only' : place];
    const label = texts[row - Math.floor((rows - 1) / 2)] ?? { text: '' };
    const [before, after] = margins(label.text, columns - 2, padding);
    return [{ ...edge, text: left + before }, label, { ...edge, text: after + right }];
  });
}

/** Returns what goes before and after `text` to centre it. */
export function margins(text: string, columns: number, padding: string): [string, string] {
  const spare = Math.max(0, columns - widthOf(text));
  return [padding.repeat(Math.ceil(spare / 2)), padding.repeat(Math.floor(spare / 2))];
}

export function nameTile({ node, emphasis }: SlideRow, rows: number): Line[] {
  const tone = isDown(node) ? 'alert' : emphasis === 'dimmed' ? 'quiet' : 'strong';
  const size = { columns: 2 + 2 * rows, rows };
  if (emphasis === 'pointed') return tile([{ text: node.id, tone }], size, ring, { tone });
  const style = { tone, fill: 'soft' } as const;
  const outline = sides(emphasis === 'plain' ? '│ │' : '   ');
  return tile([{ ...style, text: node.id }], size, outline, { ...style, standsForFill: true });
}

/** Only commitment decides between filled and hollow. A pointed cell looks like any other, and rings.ts marks it. */
function cellTile(showsCommitment: boolean, cell: SlideCell, texts: string[], size: Size): Line[] {
  const { term } = cell;
  const isCommitted = showsCommitment && cell.isCommitted;
  if (term === null)
    return Array(size.rows).fill([quiet((cell.endsSnapshot ? '▒' : ' ').repeat(size.columns))]);
  const { style, open } = entryLook(term, isCommitted);
  const unfilled = showsCommitment ? hollow : plain;
  const outline = isCommitted ? sides('[ ]') : unfilled;
  if (cell.emphasis !== 'dimmed') {
    const labels = texts.map((text, at) => ({ ...style, ...(at === 0 ? strong(text) : { text }) }));
    return tile(labels, size, outline, open);
  }
  // A dimmed hollow cell still tells its term by its colour.
  const labels = texts.map((text) => (isCommitted ? { ...style, ...quiet(text) } : { term, text }));
  return tile(labels, size, outline, { ...open, tone: isCommitted ? 'quiet' : 'faint' });
}

/** Returns each index's width and tiles, at least `size` large. Old entries give up their commands to fit `room`. */
export function logColumns(slide: Slide, commandAt: CommandAt, size: Size, room: number) {
  const columnAt = (at: number, hasCommands: boolean) => {
    const cells = slide.rows.flatMap(({ cells }) => cells[at] ?? []);
    const isPointed = cells.some(({ emphasis }) => emphasis === 'pointed');
    const textsOf = (cell: SlideCell) => {
      const texts = [String(cell.term ?? ''), hasCommands ? commandAt(cell) : ''];
      return size.rows > 1 ? texts : [texts.join(' ').trim()];
    };
    const columns = Math.max(size.columns, 2 + Math.max(...cells.flatMap(textsOf).map(widthOf)));
    const tiles = cells.map((one, row) =>
      cellTile(slide.rows[row]?.showsCommitment ?? false, one, textsOf(one), { ...size, columns }),
    );
    return { at, isPointed, columns, tiles };
  };
  const hasLongNotes = slide.rows.some(({ snapshot, configuration }) => snapshot ?? configuration);
  const kept = hasLongNotes ? longNoteColumns : noteColumns;
  const grid = slide.indexes.map((_, at) => columnAt(at, true));
  const spare = () => grid.reduce((left, { columns }) => left - columns - gapColumns, room);
  for (const { at, isPointed } of grid.toSorted((a, b) => +a.isPointed - +b.isPointed))
    if (spare() < (isPointed ? arrowColumns : kept)) grid[at] = columnAt(at, false);
  return grid;
}
