/** The first slide of a lesson, which has its question in place of a picture. */

import { widthOf, wrap } from '../../picture/index.ts';
import type { Size } from '../layout/layout.ts';
import type { Line } from '../terminal/paint.ts';
import { oneLine, quiet, strong } from '../text/format.ts';
import { blankLines } from './blocks.ts';

/** Returns exactly `rows` lines, which are blank if the title is empty. */
export function titleSlideLines(title: string, { columns, rows }: Size): Line[] {
  if (title === '') return blankLines(rows);
  const texts = wrap(oneLine(title), columns, Math.max(1, rows - 1));
  const rule = '━'.repeat(Math.max(...texts.map(widthOf)));
  const lines = [...texts.map(strong), quiet(rule)].map((span): Line => {
    return [{ text: ' '.repeat(Math.max(0, columns - widthOf(span.text)) / 2) }, span];
  });
  const above = blankLines(Math.max(0, Math.ceil((rows - lines.length) / 2)));
  return [...above, ...lines, ...blankLines(rows)].slice(0, rows);
}
