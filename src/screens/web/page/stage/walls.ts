/** Computes the line (wall) drawn for a network partition, halfway between the nodes that cannot reach each other. */

import {
  type ClusterView,
  type Intent,
  isCutFrom,
  isIsolated,
  type NodeView,
} from '../../../../core/control/index.ts';
import {
  bisector,
  distance,
  grown,
  type Point,
  pointOn,
  type Segment,
  sharesIn,
  sharesWhere,
} from '../motion/geometry.ts';
import type { StageLayout } from './stage-layout.ts';

const wallWidth = 10;
/** How many angles are tried when searching for a straight line that separates a partition. */
const directionCount = 72;

export type NodePair = readonly [string, string];

/** Returns the pairs of nodes between which no message gets through, not even by way of others. */
export function separatedPairs(view: ClusterView): NodePair[] {
  const ids = view.nodes.map(({ id }) => id);
  return ids.flatMap((one, at) => {
    const reached = new Set([one]);
    for (const from of reached) {
      for (const to of ids) {
        if (!isCutFrom(view, from, to) || !isCutFrom(view, to, from)) reached.add(to);
      }
    }
    const others = ids.slice(at + 1).filter((other) => !reached.has(other));
    return others.map((other): NodePair => [one, other]);
  });
}

export function hasPair(pairs: readonly NodePair[], from: string, to: string): boolean {
  return pairs.some((pair) => pair.includes(from) && pair.includes(to));
}

/** Returns the actions that heal the given links, leaving all other faults in place. */
export function healIntents({ links }: ClusterView, pairs: readonly NodePair[]): Intent[] {
  const isEverything = links.every(({ from, to }) => hasPair(pairs, from, to));
  return isEverything ? [{ type: 'heal' }] : pairs.map((between) => ({ type: 'heal', between }));
}

/** Returns the actions that reconnect a node to the peers that are not isolated, or to every peer if all are. */
export function reconnectIntents(view: ClusterView, node: NodeView['id']): Intent[] {
  const others = view.nodes.map(({ id }) => id).filter((id) => id !== node);
  const connected = others.filter((id) => !isIsolated(view, id));
  const peers = connected.length > 0 ? connected : others;
  return healIntents(
    view,
    peers.map((peer) => [node, peer]),
  );
}

/** Returns the segments of a partition's wall: one straight line if possible, otherwise Voronoi cell borders. */
export function wallPieces(layout: StageLayout, pairs: readonly NodePair[]): Segment[] {
  const points = [...layout.places.values()];
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const [left, right] = [Math.min(...xs), Math.max(...xs)];
  const [top, bottom] = [Math.min(...ys), Math.max(...ys)];
  const ring = {
    x: (left + right) / 2,
    y: (top + bottom) / 2,
    width: right - left,
    height: bottom - top,
  };
  const straight = straightWall(layout, pairs);
  return (straight ? [straight] : cellBorders(layout, pairs)).flatMap((line) => {
    const piece = part(line, sharesIn(line, grown(ring, layout.radius)));
    return piece && distance(piece.from, piece.to) > 1 ? [beforeLabels(layout, piece)] : [];
  });
}

/** Returns the straight line that best divides a two-way network partition, or null if none fits between the nodes. */
function straightWall(
  { places, radius, size }: StageLayout,
  pairs: readonly NodePair[],
): Segment | null {
  const [first = ''] = pairs[0] ?? [];
  const isBeyond = (id: string) => id !== first && hasPair(pairs, first, id);
  const [near = [], far = []] = [false, true].map((side) =>
    [...places].filter(([id]) => isBeyond(id) === side).map(([, place]) => place),
  );
  if (pairs.length === 0 || near.length * far.length !== pairs.length) return null;
  const gaps = Array.from({ length: directionCount }, (_, at) => {
    const angle = (2 * Math.PI * at) / directionCount;
    const [x, y] = [Math.cos(angle), Math.sin(angle)];
    const along = (point: Point) => point.x * x + point.y * y;
    return { x, y, from: Math.max(...near.map(along)), to: Math.min(...far.map(along)) };
  });
  const { x, y, from, to } = gaps.reduce((a, b) => (b.to - b.from > a.to - a.from ? b : a));
  if (to - from < 2 * radius + wallWidth) return null;
  const gap = { from: { x: x * from, y: y * from }, to: { x: x * to, y: y * to } };
  return bisector(gap, size.width + size.height);
}

function cellBorders({ places, size }: StageLayout, pairs: readonly NodePair[]): Segment[] {
  return pairs.flatMap((pair) => {
    const [a, b] = pair.map((id) => places.get(id));
    if (!a || !b) return [];
    const whole = bisector({ from: a, to: b }, size.width + size.height);
    const isNearer = (other: Point) => (point: Point) =>
      distance(point, a) ** 2 - distance(point, other) ** 2;
    const others = [...places.values()].filter((point) => point !== a && point !== b);
    return part(whole, sharesWhere(whole, others.map(isNearer))) ?? [];
  });
}

function part(line: Segment, shares: readonly [number, number] | null): Segment | null {
  return shares && { from: pointOn(line, shares[0]), to: pointOn(line, shares[1]) };
}

/** Shortens the outer end of a line that marks a network partition, so that it does not cross a node's label. */
function beforeLabels({ labels, middle }: StageLayout, piece: Segment): Segment {
  let line = piece;
  for (const label of labels.values()) {
    const shares = sharesIn(line, grown(label, 4));
    if (!shares) continue;
    const [before, after] = [pointOn(line, shares[0]), pointOn(line, shares[1])];
    const isOutwards = distance(before, middle) < distance(after, middle);
    line = isOutwards ? { from: line.from, to: before } : { from: after, to: line.to };
  }
  return line;
}
