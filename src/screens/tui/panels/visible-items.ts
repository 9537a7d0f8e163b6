import type { Line } from '../terminal/paint.js';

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

/** Returns the node rows that fit, including the selected node. A last line counts any rows left out. */
export function visibleNodeRows(lines: readonly Line[], selectedAt: number, rows: number): Line[] {
  if (lines.length <= rows) return [...lines];
  const count = Math.max(0, rows - 1);
  const from = Math.max(0, Math.min(selectedAt - count + 1, lines.length - count));
  const text = `  and ${lines.length - count} more nodes; + zooms`;
  return [...lines.slice(from, from + count), [{ text, tone: 'quiet' } as const]].slice(0, rows);
}

/** Returns the heading suffix for a scrolled panel, for example `, 3 lines back`. */
export function scrollLabel(back: number, unit: string): string {
  return back > 0 ? `, ${back} ${unit} back` : '';
}
