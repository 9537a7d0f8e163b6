/** Draws the text of a prompt with its cursor. */

import { cut, cutStart, graphemesOf, widthOf } from '../../picture/index.ts';
import type { EditedLine } from '../input/line-editor.ts';
import type { Line, Span } from '../terminal/paint.ts';
import { strong } from '../text/format.ts';

export const endCursor: Span = { text: '_', tone: 'accent' };

/** The share of a long line's room that is kept for the text after the cursor. */
const afterShare = 1 / 3;

/** Renders a label, the typed text and the cursor. Of a long text, it shows the part around the cursor. */
export function typedLine(label: string, { text, cursor }: EditedLine, columns: number): Line {
  const [char = ''] = graphemesOf(text.slice(cursor));
  const mark: Span = char === '' ? endCursor : { text: char, isCursor: true };
  const after = text.slice(cursor + char.length);
  const room = columns - widthOf(label) - widthOf(mark.text);
  const afterColumns = Math.min(widthOf(after), Math.floor(room * afterShare));
  const before = cutStart(text.slice(0, cursor), room - afterColumns);
  return [strong(label), { text: before }, mark, { text: cut(after, room - widthOf(before)) }];
}
