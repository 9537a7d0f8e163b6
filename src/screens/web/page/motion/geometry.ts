/** Geometry helpers for the cluster drawing. Lengths are in CSS pixels. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Segment {
  readonly from: Point;
  readonly to: Point;
}

/** A rectangle centred on `x` and `y`. */
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(b.x - a.x, b.y - a.y);
}

/** Returns the point at fraction `share` (0 to 1) along a segment. */
export function pointOn({ from, to }: Segment, share: number): Point {
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

export function nearestOn(line: Segment, { x, y }: Point): Point {
  const { from, to } = line;
  const along = (x - from.x) * (to.x - from.x) + (y - from.y) * (to.y - from.y);
  return pointOn(line, Math.max(0, Math.min(1, along / (distance(from, to) ** 2 || 1))));
}

export function towards(from: Point, to: Point, length: number): Point {
  return pointOn({ from, to }, length / (distance(from, to) || 1));
}

/** Returns a parallel segment, offset to the right when facing from `from` to `to`. */
export function shifted({ from, to }: Segment, by: number): Segment {
  const scale = by / (distance(from, to) || 1);
  const [x, y] = [(from.y - to.y) * scale, (to.x - from.x) * scale];
  return { from: { x: from.x + x, y: from.y + y }, to: { x: to.x + x, y: to.y + y } };
}

/** Returns the perpendicular through a segment's middle, which extends `length` to each side. */
export function bisector(line: Segment, length: number): Segment {
  return { from: pointOn(shifted(line, -length), 0.5), to: pointOn(shifted(line, length), 0.5) };
}

export function grown(box: Box, by: number): Box {
  return { x: box.x, y: box.y, width: box.width + 2 * by, height: box.height + 2 * by };
}

export function boxesMeet(a: Box, b: Box): boolean {
  return (
    2 * Math.abs(a.x - b.x) < a.width + b.width && 2 * Math.abs(a.y - b.y) < a.height + b.height
  );
}

export function isInside(inner: Box, outer: Box): boolean {
  return (
    2 * Math.abs(inner.x - outer.x) <= outer.width - inner.width &&
    2 * Math.abs(inner.y - outer.y) <= outer.height - inner.height
  );
}

/** Returns the distance from `point` to the nearest edge of `box`, or 0 if the point is inside. */
export function distanceToBox(point: Point, box: Box): number {
  const x = Math.max(0, Math.abs(point.x - box.x) - box.width / 2);
  const y = Math.max(0, Math.abs(point.y - box.y) - box.height / 2);
  return Math.hypot(x, y);
}

/**
 * Clips a segment to a convex region. Each linear function in `excesses` says how far a point lies outside one edge.
 * Returns where the part inside starts and ends, as fractions of the segment, or null if there is none.
 */
export function sharesWhere(
  { from, to }: Segment,
  excesses: readonly ((point: Point) => number)[],
): readonly [number, number] | null {
  let [first, last] = [0, 1];
  for (const excess of excesses) {
    const [start, end] = [excess(from), excess(to)];
    if (start > 0 && end > 0) return null;
    if (start > 0) first = Math.max(first, start / (start - end));
    else if (end > 0) last = Math.min(last, start / (start - end));
  }
  return first < last ? [first, last] : null;
}

/** Returns the fractions along `line` at which it enters and leaves the box, or null if it misses. */
export function sharesIn(line: Segment, box: Box): readonly [number, number] | null {
  return sharesWhere(line, [
    ({ x }) => x - box.x - box.width / 2,
    ({ x }) => box.x - x - box.width / 2,
    ({ y }) => y - box.y - box.height / 2,
    ({ y }) => box.y - y - box.height / 2,
  ]);
}

/** Returns the fraction along `line` at which it crosses `other`, or null. */
export function crossingShare(line: Segment, other: Segment): number | null {
  const side = ({ from, to }: Segment, { x, y }: Point) =>
    (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x);
  const [start, end] = [side(other, line.from), side(other, line.to)];
  const isCrossing = start * end < 0 && side(line, other.from) * side(line, other.to) <= 0;
  return isCrossing ? start / (start - end) : null;
}

export function endsOf({ from, to }: Segment): Record<'x1' | 'y1' | 'x2' | 'y2', number> {
  return { x1: from.x, y1: from.y, x2: to.x, y2: to.y };
}

/** Moves `box` by the least distance that puts it inside `room`, if it fits. */
export function movedInto(box: Box, room: Box): Box {
  const bound = (value: number, middle: number, play: number) =>
    Math.max(middle - play / 2 + 0.01, Math.min(middle + play / 2 - 0.01, value));
  return {
    width: box.width,
    height: box.height,
    x: bound(box.x, room.x, room.width - box.width),
    y: bound(box.y, room.y, room.height - box.height),
  };
}
