/**
 * Computes the layout of the cluster drawing (the stage). The nodes form a ring, and messages travel inside it. Each
 * node's label is outside the ring, where nothing crosses it. The client is left of the ring, or below it on a narrow
 * stage, and faces a gap in it.
 */

import {
  type Box,
  boxesMeet,
  distance,
  distanceToBox,
  grown,
  isInside,
  movedInto,
  nearestOn,
  type Point,
  type Segment,
  sharesIn,
  shifted,
  towards,
} from '../motion/geometry.ts';
import type { Seats } from './seats.ts';

export interface PixelSize {
  readonly width: number;
  readonly height: number;
}

export interface StageLayout {
  readonly size: PixelSize;
  /** The font size in pixels. It scales with the drawing, so that all parts keep their proportions. */
  readonly em: number;
  readonly radius: number;
  /** A node's radius including its election timer arc. */
  readonly reach: number;
  readonly middle: Point;
  readonly places: ReadonlyMap<string, Point>;
  readonly labels: ReadonlyMap<string, Box>;
  /** How many lines for votes and keys each node's label has, below the line with the node's role. */
  readonly labelLines: number;
  /** Whether the labels are so narrow that their texts must be abbreviated. */
  readonly isCramped: boolean;
  /** Whether there are so many nodes that the labels of moving messages would cover their sender. */
  readonly isCrowded: boolean;
  /** True if the client is below the ring. */
  readonly isUpright: boolean;
  readonly client: Box;
}

/** What needs room on the stage besides the nodes. */
interface StageNeeds {
  readonly hasClient: boolean;
  /** The most lines that a label needs below the node's role. */
  readonly labelLines: number;
  /** A font size that the stage keeps even if it is narrow, as long as it is high enough. */
  readonly emWanted?: number;
}

const emRange = { min: 13, max: 48 } as const;
/** The font is scaled so that the drawing measures at least this many em. Each node adds to the height. */
const stageEms = { width: 35, height: 13, heightPerNode: 1.6 } as const;
const radiusEms = { min: 1.25, max: 2.6 } as const;
const radiusSteps = 5;
/** The client's box in em: beside the ring, and below it. Must match stage.css. */
const clientEms = {
  width: 7.6,
  height: 11,
  widthBelow: 30,
  heightBelow: 3.4,
  gap: 1.2,
  distanceMax: 13,
} as const;
/** The preferred distance between neighbouring nodes, in node radii. */
const spacing = { few: 4.4, crowd: 3.3 } as const;
/** The maximum aspect ratio of the ring of nodes. It is lower for many nodes, so that no link crosses a node. */
const stretchMax = { beside: 1.8, few: 3, crowd: 2.2 } as const;
/** The client is below the ring up to these ratios of width to height. A phone's stage has little room beside it. */
const upright = { ratioMax: 0.95, phoneRatioMax: 1.75, phoneWidthMax: 420 } as const;
const edge = 6;
/** With more nodes than this, everything is drawn smaller. */
export const crowdMin = 5;

/**
 * The sizes to try for the label beside each node, largest first. A size is only used if neighbouring nodes stay at
 * least `apart` em from each other, which leaves room for the messages between them. `width` is in em too.
 */
const labelSizes = [
  { lines: 5, width: 12, apart: 11 },
  { lines: 4, width: 11, apart: 9 },
  { lines: 3, width: 10, apart: 9 },
  { lines: 3, width: 7.5, apart: 9 },
  { lines: 2, width: 7.5, apart: 7.5 },
  { lines: 1, width: 7.5, apart: 6.5 },
  { lines: 1, width: 5.6, apart: 4.4 },
  { lines: 1, width: 4.2, apart: 3 },
  { lines: 0, width: 5.6, apart: 4.4 },
  { lines: 0, width: 1.5, apart: 0 },
] as const;
const crampedEmsMax = 7;
/** Line heights in em. Must match stage.css. */
const lineEms = { role: 1.2, other: 1.2 } as const;
/** The margins to try around the ring of nodes to make room for their labels, as fractions of a label's size. */
const insets = [0, 0.25, 0.5, 0.75, 1] as const;
const sideInsets = Array.from({ length: 9 }, (_, at) => at / 8);
/** The directions to try when placing a label beside its node, in degrees. 0 points away from the ring's center. */
const turns = [0, 15, 30, 45, 60, 75, 90, 105].flatMap((turn) => (turn ? [turn, -turn] : [0]));

interface Ring {
  readonly points: readonly Point[];
  readonly middle: Point;
  readonly radius: number;
  readonly reach: number;
  /** The smallest distance between neighbouring nodes. */
  readonly apart: number;
}

export function layoutStage(seats: Seats, size: PixelSize, needs: StageNeeds): StageLayout {
  const count = seats.length;
  const heightEms = stageEms.height + stageEms.heightPerNode * count;
  const byWidth = Math.max(size.width / stageEms.width, needs.emWanted ?? 0);
  const fitting = Math.min(byWidth, size.height / heightEms);
  const em = Math.max(emRange.min, Math.min(emRange.max, fitting));
  const ratioMax = size.width < upright.phoneWidthMax ? upright.phoneRatioMax : upright.ratioMax;
  const isUpright = size.width < ratioMax * size.height;
  const whole = grown({ ...size, x: size.width / 2, y: size.height / 2 }, -edge);
  const room = roomBesideClient(whole, em, isUpright, needs.hasClient);
  const { ring, boxes, label } = arrange(count, room, em, isUpright, needs);
  const bySeat = <T>(all: readonly T[]) =>
    new Map(all.flatMap((one, at) => (seats[at] ? [[seats[at], one] as const] : [])));
  const { radius, reach, middle, points } = ring;
  return {
    ...{ size, em, radius, reach, middle, isUpright },
    client: isUpright ? clientBelow(whole, em) : clientBeside(room, em, ring),
    places: bySeat(points),
    labels: bySeat(boxes),
    labelLines: label.lines,
    isCramped: label.width < crampedEmsMax,
    isCrowded: count > crowdMin,
  };
}

function roomBesideClient(whole: Box, em: number, isUpright: boolean, hasClient: boolean): Box {
  const width = (clientEms.width + clientEms.gap) * em;
  if (!hasClient) return whole;
  if (!isUpright) return { ...whole, x: whole.x + width / 2, width: whole.width - width };
  const height = (clientEms.heightBelow + clientEms.gap / 2) * em;
  return { ...whole, y: whole.y - height / 2, height: whole.height - height };
}

function clientBelow(whole: Box, em: number): Box {
  const height = clientEms.heightBelow * em;
  const width = Math.min(whole.width, clientEms.widthBelow * em);
  return { x: whole.x, y: whole.y + (whole.height - height) / 2, width, height };
}

function clientBeside(room: Box, em: number, ring: Ring): Box {
  const width = clientEms.width * em;
  const left = Math.min(...ring.points.map(({ x }) => x - ring.reach));
  const x = Math.max(edge + width / 2, left - clientEms.distanceMax * em - width / 2);
  return { x, y: ring.middle.y, width, height: Math.min(room.height, clientEms.height * em) };
}

/** Lays out `count` nodes in `room`: picks the largest node labels that fit, then the largest ring of nodes. */
function arrange(count: number, room: Box, em: number, isUpright: boolean, needs: StageNeeds) {
  for (const label of labelSizes.filter(({ lines }) => lines <= needs.labelLines)) {
    const size = {
      width: label.width * em,
      height: (lineEms.role + label.lines * lineEms.other + 0.2) * em,
    };
    const rings = roomsWithin(room, size)
      .map((inner) => ringIn(count, inner, em, isUpright))
      .filter(({ apart }) => apart >= label.apart * em)
      .sort((a, b) => b.apart - a.apart || 0);
    for (const ring of rings) {
      const { middle } = ring;
      const ways = needs.hasClient ? clientWays(ring, room, em, isUpright) : [];
      const boxes = labelsAround(ring, room, em, (point) => {
        const outwards = Math.atan2(point.y - middle.y, point.x - middle.x);
        return turns
          .map((turn) =>
            boxBeside(point, ring.reach + 0.4 * em, outwards + (turn * Math.PI) / 180, size),
          )
          .map((box) => movedInto(box, room))
          .filter((box) => ways.every((way) => !sharesIn(way, grown(box, 0.3 * em))));
      });
      if (boxes) return { ring, boxes, label };
    }
  }
  return { ring: ringIn(count, room, em, isUpright), boxes: [], label: { lines: 0, width: 0 } };
}

/** Returns the lines that the client's arrows need: into the ring, and straight to the two nodes beside the gap. */
function clientWays(ring: Ring, room: Box, em: number, isUpright: boolean): Segment[] {
  const { middle, points } = ring;
  if (isUpright) return [{ from: middle, to: { ...middle, y: room.y + room.height } }];
  const client = clientBeside(room, em, ring);
  const from = { x: client.x + client.width / 2, y: client.y };
  return [middle, ...points.slice(0, 1), ...points.slice(-1)].map((to) => ({ from, to }));
}

/** Returns candidate bounding boxes for the ring of nodes, each leaving different margins for the nodes' labels. */
function roomsWithin(room: Box, label: PixelSize): Box[] {
  const heights = insets.flatMap((top) =>
    [0, 0.5, 1].map((bottom) => ({
      y: room.y + ((top - bottom) * label.height) / 2,
      height: room.height - (top + bottom) * label.height,
    })),
  );
  return sideInsets.flatMap((side) =>
    heights.map((part) => ({ ...part, x: room.x, width: room.width - 2 * side * label.width })),
  );
}

function ringIn(count: number, room: Box, em: number, isUpright: boolean): Ring {
  const radiusMax = radiusEms.max * em;
  const reachOf = (radius: number) => radius + Math.max(5, radius / 6);
  const pointsFor = (radius: number) => ringPoints(count, grown(room, -reachOf(radius)), isUpright);
  // Larger nodes leave a smaller ring, so search for the largest radius that keeps them apart.
  const fits = (radius: number) =>
    nearestNeighbours(pointsFor(radius)) >= spacing[kindOf(count)] * radius;
  let [radius, tooLarge] = [radiusEms.min * em, Math.min(radiusMax, room.height / 3)];
  for (let step = 0; step < radiusSteps && radius < tooLarge; step++) {
    const middle = (radius + tooLarge) / 2;
    if (fits(middle)) radius = middle;
    else tooLarge = middle;
  }
  const points = pointsFor(radius);
  const mean = (values: number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;
  const middle = { x: mean(points.map(({ x }) => x)), y: mean(points.map(({ y }) => y)) };
  return { points, middle, radius, reach: reachOf(radius), apart: nearestNeighbours(points) };
}

function kindOf(count: number): 'few' | 'crowd' {
  return count > crowdMin ? 'crowd' : 'few';
}

/** Places the nodes clockwise on an ellipse, with a gap towards the client. */
function ringPoints(count: number, box: Box, isUpright: boolean): Point[] {
  const height = Math.max(1, Math.min(box.height, box.width * 1.1));
  const stretch = stretchMax[isUpright ? kindOf(count) : 'beside'];
  const width = Math.max(1, Math.min(box.width, height * stretch));
  const first = isUpright ? (count % 2 === 0 ? -0.5 : 0) : 0.5 - count / 4;
  // Equal angles would crowd the nodes at the sides of a wide ellipse. This correction spaces them more evenly.
  const evening = count > 4 ? (width ** 2 - height ** 2) / (width ** 2 + height ** 2) / 4 : 0;
  const angles = Array.from({ length: count }, (_, at) => (2 * Math.PI * (first + at)) / count).map(
    (angle) => angle - evening * Math.sin(2 * angle),
  );
  const xs = spread(angles.map(Math.sin), box.x, width);
  const ys = spread(
    angles.map((angle) => -Math.cos(angle)),
    box.y,
    height,
  );
  return xs.map((x, at) => ({ x, y: ys[at] ?? box.y }));
}

/** Scales and shifts coordinates so that their range is `length` wide and centred on `middle`. */
function spread(values: readonly number[], middle: number, length: number): number[] {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const scale = high - low < 0.01 ? 0 : length / (high - low);
  return values.map((value) => middle + (value - (low + high) / 2) * scale);
}

/** Returns the smallest distance between two adjacent points of a ring. */
function nearestNeighbours(points: readonly Point[]): number {
  if (points.length < 2) return Number.POSITIVE_INFINITY;
  return Math.min(...points.map((point, at) => distance(point, points.at(at - 1) ?? point)));
}

/** Gives each node's label the first of its `choices` that is free. Returns null if any label does not fit. */
function labelsAround(ring: Ring, room: Box, em: number, choices: (point: Point) => Box[]) {
  const { points, reach } = ring;
  const ways = points.flatMap((from, at) => points.slice(at + 1).map((to) => ({ from, to })));
  const boxes: Box[] = [];
  for (const point of points) {
    const isFree = (box: Box) =>
      isInside(box, room) &&
      distanceToBox(point, box) >= reach + 0.3 * em &&
      boxes.every((other) => !boxesMeet(grown(box, 2), other)) &&
      points.every((other) => other === point || distanceToBox(other, box) > reach + em / 2) &&
      ways.every((way) => !sharesIn(way, grown(box, 0.6 * em)));
    const box = choices(point).find(isFree);
    if (!box) return null;
    boxes.push(box);
  }
  return boxes;
}

/** Returns a box placed in direction `angle` from `point`, with its nearest edge `gap` away. */
function boxBeside(point: Point, gap: number, angle: number, { width, height }: PixelSize): Box {
  const [x, y] = [Math.cos(angle), Math.sin(angle)];
  const [alongX, alongY] = [Math.abs(x), Math.abs(y)];
  const bySide = (width / 2 + gap) / alongX;
  const byTop = (height / 2 + gap) / alongY;
  // If a corner of the box is nearest to the point, solve for that corner being exactly `gap` away.
  const toCorner = (alongX * width + alongY * height) / 2;
  const byCorner = toCorner + Math.sqrt(gap ** 2 - ((alongX * height - alongY * width) / 2) ** 2);
  const length =
    bySide * alongY <= height / 2 ? bySide : byTop * alongX <= width / 2 ? byTop : byCorner;
  return { x: point.x + length * x, y: point.y + length * y, width, height };
}

/** Returns the line between two nodes, from edge to edge. Null if either node is not drawn. */
export function linkBetween(layout: StageLayout, from: string, to: string): Segment | null {
  const { places, reach } = layout;
  const [a, b] = [places.get(from), places.get(to)];
  if (!a || !b || from === to) return null;
  return { from: towards(a, b, reach + 2), to: towards(b, a, reach + 2) };
}

/** Returns the path of messages from one node to another: they keep to the right of their link. */
export function laneBetween(layout: StageLayout, from: string, to: string): Segment | null {
  const link = linkBetween(layout, from, to);
  return link && shifted(link, 0.35 * layout.em);
}

/** Returns the points of the client's arrow to a node. If something is in the way, it bends on its way to the ring's middle, and never beyond the node. */
export function clientWayTo(layout: StageLayout, node: string): Point[] {
  const { client, places, labels, middle, reach } = layout;
  const from = layout.isUpright
    ? { x: client.x, y: client.y - client.height / 2 - 2 }
    : { x: client.x + client.width / 2 + 2, y: client.y };
  const to = places.get(node);
  if (!to) return [];
  const others = [...places.values()].filter((other) => other !== to);
  const nodes = others.map((other) => grown({ ...other, width: 0, height: 0 }, 0.9 * reach));
  const isClear = [...nodes, ...labels.values()].every((box) => !sharesIn({ from, to }, box));
  if (isClear) return [from, towards(to, from, reach + 4)];
  const bend = nearestOn({ from, to: middle }, to);
  return [from, bend, towards(to, bend, reach + 4)];
}
