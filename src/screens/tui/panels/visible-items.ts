import type { Line } from '../terminal/paint.ts';
import { quiet } from '../text/format.ts';
import type { Frame } from '../text/frame.ts';

/** Returns the visible part of a list that is scrolled up `back` items from its end, at one item per row. */
export function visibleItems<T>(items: readonly T[], rows: number, back: number): T[] {
  const end = Math.max(Math.min(rows, items.length), items.length - back);
  return items.slice(Math.max(0, end - rows), end);
}

/** Returns the visible lines of a list scrolled up `back` items from its end. An item is never shown in part. */
export function visibleWholeItems<T>(
  items: readonly (readonly T[])[],
  rows: number,
  back: number,
): T[] {
  const lines: T[] = [];
  for (let at = Math.max(0, items.length - 1 - back); at >= 0; at -= 1) {
    const item = items[at] ?? [];
    if (lines.length + item.length > rows) break;
    lines.unshift(...item);
  }
  return lines;
}

/** Returns the heading suffix for a scrolled panel, for example `, 3 lines back`. */
export function scrollLabel(back: number, unit: string): string {
  return back > 0 ? `, ${back} ${unit} back` : '';
}

/** Returns the visible part of a text that is scrolled down by `top` lines, with a label if more follows. */
export function scrolledLines(
  lines: readonly Line[],
  top: number,
  rows: number,
): Omit<Frame, 'title'> {
  const end = Math.min(top + rows, lines.length);
  return {
    lines: lines.slice(Math.max(0, end - rows), end),
    bottomRight: end < lines.length ? [quiet('↓ for more')] : [],
  };
}
