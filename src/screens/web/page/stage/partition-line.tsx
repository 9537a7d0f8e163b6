/** Lets the user partition the cluster by dragging a line between the nodes. */

import { type PointerEvent, type ReactNode, useState } from 'react';
import { endsOf, type Point, type Segment } from '../motion/geometry.ts';
import type { StageLayout } from './stage-layout.ts';

interface PartitionLineProps {
  readonly layout: StageLayout;
  readonly onPartition: (groups: readonly (readonly string[])[]) => void;
}

/** A drag shorter than this many pixels is ignored as a click. */
const lengthMin = 60;

export function PartitionLine({ layout, onPartition }: PartitionLineProps): ReactNode {
  const [line, setLine] = useState<Segment | null>(null);
  const pointOf = ({ nativeEvent }: PointerEvent): Point => ({
    x: nativeEvent.offsetX,
    y: nativeEvent.offsetY,
  });
  const begin = (event: PointerEvent) => {
    event.currentTarget.setPointerCapture(event.pointerId);
    setLine({ from: pointOf(event), to: pointOf(event) });
  };
  const groups = line ? groupsBeside(layout, line) : [];
  const end = (event: PointerEvent) => {
    // Use the event's position, because `line` may not reflect the latest pointer moves yet.
    const parted = line ? groupsBeside(layout, { ...line, to: pointOf(event) }) : [];
    if (parted.length === 2) onPartition(parted);
    setLine(null);
  };
  return (
    <svg
      className="partition"
      {...layout.size}
      onPointerDown={begin}
      onPointerMove={(event) => line && setLine({ ...line, to: pointOf(event) })}
      onPointerUp={end}
      onPointerCancel={() => setLine(null)}
    >
      <title>Drag a line between nodes to cut the links that it crosses</title>
      {line && groups.length === 2 && (
        <>
          <line {...endsOf(line)} />
          <text x={line.to.x} y={line.to.y - 12}>
            {groups.map((group) => group.join(' ')).join(' | ')}
          </text>
        </>
      )}
    </svg>
  );
}

/** Returns the nodes on each side of the line. Fewer than two groups when it separates nothing. */
function groupsBeside({ places }: StageLayout, { from, to }: Segment): string[][] {
  const [x, y] = [to.x - from.x, to.y - from.y];
  if (Math.hypot(x, y) < lengthMin) return [];
  const isLeft = ([, place]: readonly [string, Point]) =>
    x * (place.y - from.y) - y * (place.x - from.x) < 0;
  const all = [...places];
  const sides = [all.filter(isLeft), all.filter((place) => !isLeft(place))];
  return sides.filter((side) => side.length > 0).map((side) => side.map(([id]) => id));
}
