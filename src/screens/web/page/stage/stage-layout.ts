/**
 * Computes the layout of the cluster drawing (the stage). The nodes form a ring, and messages travel inside it. Each
 * node's label, with its role and keys, is outside the ring, where nothing crosses it. The client is below,
 * except on a lesson's slide, where it is part of a label.
 */

import {
  axesOf,
  type Box,
  boxesMeet,
  distance,
  distanceToBox,
  grown,
  isInside,
  movedInto,
  type Point,
  type Segment,
  sharesIn,
  shifted,
  towards,
} from './geometry.js';
import type { Seats } from './seats.js';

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
  /** True for a phone-width drawing, in which the label of a pre-candidate node must be abbreviated. */
  readonly isNarrow: boolean;
  /** Whether there are so many nodes that the labels of moving messages would cover their sender. */
  readonly isCrowded: boolean;
  readonly isUpright: boolean;
  readonly client: Box;
  readonly clientLines: number;
}

const emRange = { min: 12, max: 19 } as const;
/** The font is scaled so that the drawing measures at least this many em. */
const stageEms = { width: 40, height: 25 } as const;
const radiusEms = { min: 1.15, max: 2.5 } as const;
/** A slide's largest font, its height in em before 2 for each node, its lines of keys, and the ring's share of it. */
const slideSizes = { emMax: 34, heightEms: 12, lines: 3, ring: 0.52 } as const;
/** The preferred distance between neighbouring nodes, in node radii. */
const spacing = 5;
/** The maximum aspect ratio of the ring of nodes. It is lower for many nodes, so that no link crosses a node. */
const stretchMax = { few: 3, crowd: 2.2 } as const;
const uprightRatioMax = 1.25;
const edge = 6;
/** With more nodes than this, everything is drawn smaller. */
const crowdMin = 5;
const crowdScale = 0.85;

/**
 * The sizes to try for the label beside each node, largest first. A size is only used if neighbouring nodes stay at
 * least `apart` em from each other, which leaves room for the messages between them. `width` is in em too.
 */
const labelSizes = [
  { lines: 4, width: 8, apart: 12.5 },
  { lines: 3, width: 8, apart: 10.5 },
  { lines: 2, width: 8, apart: 7.5 },
  { lines: 1, width: 8, apart: 5 },
  { lines: 1, width: 5, apart: 3.8 },
  { lines: 0, width: 1.5, apart: 0 },
] as const;
/** In a drawing up to `stageMax` em wide (a phone), node labels get at most `label` em, so that messages fit. */
const narrow = { stageMax: 33, label: 7 } as const;
/** Line heights in em. Must match stage.css. */
const lineEms = { role: 1.4, key: 1.2, client: 1.65 } as const;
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

/** Lays out the cluster drawing. It does not depend on what a slide reveals, so the nodes stay in place. */
export function layoutStage(seats: Seats, size: PixelSize, isSlide = false): StageLayout {
  const heightEms = isSlide ? slideSizes.heightEms + 2 * seats.length : stageEms.height;
  const fitting = Math.min(size.width / stageEms.width, size.height / heightEms);
  const isUpright = size.width < uprightRatioMax * size.height;
  const isCrowded = seats.length > crowdMin;
  const wanted = isCrowded ? fitting * crowdScale : fitting;
  const em = Math.max(emRange.min, Math.min(isSlide ? slideSizes.emMax : emRange.max, wanted));
  const clientLines = size.height / em > 29 ? 3 : 2;
  const height = (clientLines * lineEms.client + 0.5) * em;
  const width = Math.min(size.width - 2 * edge, 38 * em);
  const client = { x: size.width / 2, y: size.height - edge - height / 2, width, height };
  const roomHeight = size.height - 2 * edge - (isSlide ? 0 : height + 0.4 * em);
  const room = {
    x: client.x,
    y: edge + roomHeight / 2,
    width: size.width - 2 * edge,
    height: roomHeight,
  };
  const { ring, boxes, label } =
    (isSlide && arrangeSlide(seats.length, room, em, isUpright)) || arrange(seats.length, room, em);
  const bySeat = <T>(all: readonly T[]) =>
    new Map(all.flatMap((one, at) => (seats[at] ? [[seats[at], one] as const] : [])));
  const { radius, reach, middle, points } = ring;
  return {
    ...{ size, em, radius, reach, middle, client, clientLines, isCrowded, isUpright },
    places: bySeat(points),
    labels: bySeat(boxes),
    labelLines: label.lines,
    isCramped: label.width < labelSizes[0].width,
    isNarrow: isNarrow(room, em),
  };
}

function isNarrow(room: Box, em: number): boolean {
  return room.width <= narrow.stageMax * em;
}

/** Lays out `count` nodes in `room`: picks the largest node labels that fit, then the largest ring of nodes. */
function arrange(count: number, room: Box, em: number) {
  const widthMax = isNarrow(room, em) ? narrow.label : labelSizes[0].width;
  for (const label of labelSizes) {
    const size = {
      width: Math.min(label.width, widthMax) * em,
      height: (lineEms.role + label.lines * lineEms.key + 0.3) * em,
    };
    const rings = roomsWithin(room, size)
      .map((inner) => ringIn(count, inner, em))
      .filter(({ apart }) => apart >= label.apart * em)
      .sort((a, b) => b.apart - a.apart || 0);
    for (const ring of rings) {
      const clientWay = { from: ring.middle, to: { x: ring.middle.x, y: room.y + room.height } };
      const boxes = labelsAround(ring, room, em, (point) => {
        const outwards = Math.atan2(point.y - ring.middle.y, point.x - ring.middle.x);
        return turns
          .map((turn) => boxBeside(point, ring.reach + 3, outwards + (turn * Math.PI) / 180, size))
          .filter((box) => !sharesIn(clientWay, grown(box, 0.6 * em)));
      });
      if (boxes) return { ring, boxes, label };
    }
  }
  return { ring: ringIn(count, room, em), boxes: [], label: { lines: 0, width: 0 } };
}

/** Puts the labels left and right of the ring, or above and below it. Returns null if they do not fit. */
function arrangeSlide(count: number, room: Box, em: number, isUpright: boolean) {
  const [axis, , length, breadth] = axesOf(isUpright);
  const inner = {
    ...room,
    [length]: Math.min(room[length] * slideSizes.ring, room[breadth] * uprightRatioMax),
  };
  const ring = ringIn(count, inner, em, !isUpright);
  const sideOf = (point: Point) => (point[axis] > room[axis] + 1 ? 1 : -1);
  const boxes = labelsAround(ring, room, em, (point) => {
    const side = sideOf(point);
    const share = room[breadth] / ring.points.filter((one) => sideOf(one) === side).length - edge;
    const far = room[axis] + side * (room[length] / 2 - 1);
    return sideInsets.map((inset) => {
      const near = point[axis] + side * (ring.reach * (1 + inset) + 3);
      const size = { [length]: Math.abs(far - near), [breadth]: share * (1 - inset / 2) };
      return { ...room, ...point, ...size, [axis]: (near + far) / 2 };
    });
  });
  return boxes && { ring, boxes, label: { ...labelSizes[0], lines: slideSizes.lines } };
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

function ringIn(count: number, room: Box, em: number, isTurned = false): Ring {
  const radiusMax = radiusEms.max * em;
  const reachOf = (radius: number) => radius + Math.max(6, radius / 4);
  const pointsFor = (radius: number) => ringPoints(count, grown(room, -reachOf(radius)), isTurned);
  const fit = (radius: number) =>
    Math.min(radiusMax, nearestNeighbours(pointsFor(radius)) / spacing);
  // The node radius and the ring size depend on each other. Two iterations come close enough.
  const radius = Math.max(radiusEms.min * em, Math.min(fit(fit(radiusMax)), room.height / 3));
  const points = pointsFor(radius);
  const mean = (values: number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;
  const middle = { x: mean(points.map(({ x }) => x)), y: mean(points.map(({ y }) => y)) };
  return { points, middle, radius, reach: reachOf(radius), apart: nearestNeighbours(points) };
}

/** Places the nodes on an ellipse, with a gap at the bottom for the client's arrows, or turned to begin at the left. */
function ringPoints(count: number, box: Box, isTurned: boolean): Point[] {
  const height = Math.max(1, Math.min(box.height, box.width * 1.1));
  const width = Math.max(
    1,
    Math.min(box.width, height * stretchMax[count > crowdMin ? 'crowd' : 'few']),
  );
  const first = (count % 2 === 0 ? -0.5 : 0) - (isTurned ? count / 4 : 0);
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
      distanceToBox(point, box) >= reach &&
      boxes.every((other) => !boxesMeet(grown(box, 2), other)) &&
      points.every((other) => other === point || distanceToBox(other, box) > reach + em / 2) &&
      ways.every((way) => !sharesIn(way, grown(box, 0.6 * em)));
    const box = choices(point)
      .map((one) => movedInto(one, room))
      .find(isFree);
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

/** Returns the points of the client's arrow to a node. It bends in the ring's middle if something is in the way. */
export function clientWayTo(layout: StageLayout, node: string): Point[] {
  const { client, places, labels, middle, reach } = layout;
  const [from, to] = [{ x: client.x, y: client.y - client.height / 2 - 2 }, places.get(node)];
  if (!to) return [];
  const others = [...places.values()].filter((other) => other !== to);
  const nodes = others.map((other) => grown({ ...other, width: 0, height: 0 }, reach));
  const isClear = [...nodes, ...labels.values()].every((box) => !sharesIn({ from, to }, box));
  return [from, ...(isClear ? [] : [middle]), towards(to, isClear ? from : middle, reach + 4)];
}
