/** A drawing as a list of parts, so that the report can write it as text and the page as elements. */

export interface SvgPart {
  readonly tag: 'path' | 'circle' | 'rect' | 'text';
  /** Names its meaning for the style sheet. */
  readonly kind: string;
  /** The term whose colour it has. */
  readonly term?: number | undefined;
  readonly attributes: Readonly<Record<string, string | number>>;
  /** Says what it is, on hover and to a screen reader. */
  readonly title?: string;
  readonly text?: string;
}

export interface Drawing {
  readonly width: number;
  readonly height: number;
  readonly parts: readonly SvgPart[];
}

/** A drawing with all that it takes to read it. */
export interface Figure {
  /** Says what it shows, to a screen reader. */
  readonly label: string;
  /** The names of its rows, which stay in view while the drawing is scrolled. */
  readonly names: Drawing;
  readonly drawing: Drawing;
  readonly legend: readonly LegendItem[];
}

export interface LegendItem {
  /** Null for a remark. */
  readonly sample: Drawing | null;
  readonly text: string;
}

/** The size of a legend's samples. */
export const sampleSize = { width: 24, height: 14 } as const;

export function legendItem(text: string, ...parts: readonly SvgPart[]): LegendItem {
  return { text, sample: parts.length > 0 ? { ...sampleSize, parts } : null };
}

/** Text cannot be measured outside a browser. This is the average width of a wide font. */
const charWidth = 6.3;

export function textWidth(text: string): number {
  return text.length * charWidth;
}

export function textPart(kind: string, x: number, y: number, text: string): SvgPart {
  return { tag: 'text', kind, attributes: { x: roundToTenth(x), y: roundToTenth(y) }, text };
}

/** Returns a straight line. */
export function linePart(
  kind: string,
  ...ends: readonly [number, number, number, number]
): SvgPart {
  const [fromX, fromY, toX, toY] = ends.map(roundToTenth);
  return { tag: 'path', kind, attributes: { d: `M${fromX} ${fromY}L${toX} ${toY}` } };
}

/** Returns the column of a figure's names. `y` is the middle of a row. */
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

/** The number of colours for terms. A term's colour comes back after that many. */
const termColours = 6;

/** Returns the value of `data-term`, by which style sheets find the colour of a term. */
export function termColour(term: number | undefined): number | undefined {
  return term ? term % termColours : undefined;
}
