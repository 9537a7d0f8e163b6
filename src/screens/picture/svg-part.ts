/** Describes SVG drawings as plain data, which the HTML report renders as text and the web page as DOM elements. */

export interface SvgPart {
  readonly tag: 'path' | 'circle' | 'rect' | 'text';
  /** The element's CSS classes. */
  readonly kind: string;
  /** The Raft term that determines the element's colour. */
  readonly term?: number | undefined;
  readonly attributes: Readonly<Record<string, string | number>>;
  /** The tooltip, also read by screen readers. */
  readonly title?: string;
  readonly text?: string;
}

export interface Drawing {
  readonly width: number;
  readonly height: number;
  readonly parts: readonly SvgPart[];
}

/** A drawing with its row labels and legend. */
export interface Figure {
  /** A description of the figure for screen readers. */
  readonly label: string;
  /** The row labels, which stay in view while the drawing is scrolled. */
  readonly names: Drawing;
  readonly drawing: Drawing;
  readonly legend: readonly LegendItem[];
}

export interface LegendItem {
  /** The swatch drawn beside a legend item's text. Null for a text-only item. */
  readonly sample: Drawing | null;
  readonly text: string;
}

/** The size in pixels of the swatch beside each legend item. */
export const sampleSize = { width: 24, height: 14 } as const;

export function legendItem(text: string, ...parts: readonly SvgPart[]): LegendItem {
  return { text, sample: parts.length > 0 ? { ...sampleSize, parts } : null };
}

/** Estimated pixels per character in a wide font, because text cannot be measured outside a browser. */
const charWidth = 6.3;

export function textWidth(text: string): number {
  return text.length * charWidth;
}

export function textPart(kind: string, x: number, y: number, text: string): SvgPart {
  return { tag: 'text', kind, attributes: { x: roundToTenth(x), y: roundToTenth(y) }, text };
}

export function linePart(
  kind: string,
  ...ends: readonly [number, number, number, number]
): SvgPart {
  const [fromX, fromY, toX, toY] = ends.map(roundToTenth);
  return { tag: 'path', kind, attributes: { d: `M${fromX} ${fromY}L${toX} ${toY}` } };
}

/** Returns the column of a figure's row labels. `y` is the vertical centre of a row. */
export function namesDrawing(
  rows: readonly { name: string; y: number }[],
  height: number,
): Drawing {
  const width = Math.ceil(1.2 * Math.max(0, ...rows.map(({ name }) => textWidth(name)))) + 10;
  return { width, height, parts: rows.map(({ name, y }) => textPart('row-name', 0, y + 4, name)) };
}

/** Rounds a coordinate: finer steps are invisible. */
export function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10;
}
