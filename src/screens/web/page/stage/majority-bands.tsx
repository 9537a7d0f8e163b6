/** Draws each majority as a band around its nodes, so that the node in both of two bands stands out. */

import type { ReactNode } from 'react';
import { type Majority, type Slide, termColour } from '../../../picture/index.ts';
import { distanceToBox, type Point, shifted, towards } from '../motion/geometry.ts';
import { hasRoomForSentences } from './node-label.tsx';
import type { StageLayout } from './stage-layout.ts';

/** The size of a label on a band, which must match subjects.css, and how far it is from the band's middle. */
const labelEms = { width: 9, height: 2.6, outwards: 0.8 } as const;

interface BandsProps {
  readonly slide: Slide;
  readonly layout: StageLayout;
  readonly hasLabels: boolean;
}

export function MajorityBands({ slide, layout, hasLabels }: BandsProps): ReactNode {
  return slide.majorities.map((majority, at) => {
    // The places are in the order of the ring, so they are the corners of a convex shape.
    const corners = [...layout.places].flatMap(([id, place]) =>
      majority.nodes.some((one) => one === id) ? place : [],
    );
    if (corners.length === 0) return null;
    const radius = layout.reach + (0.25 - 0.2 * (at % 2)) * layout.em;
    // A label makes way for the cross.
    const { x, y } = placeIn(corners, layout, majority.isImpossible ? 3 : labelEms.outwards);
    return (
      <div key={`${majority.nodes} ${majority.term}`} className="majority" {...lookOf(majority)}>
        <svg {...layout.size} role="img" aria-label={`A majority: ${majority.nodes.join(', ')}`}>
          <path d={outlineAround(corners, radius)} />
          {majority.isImpossible && (
            <path className="cross" d={crossAt(placeIn(corners, layout, 0), 0.5 * radius)} />
          )}
        </svg>
        {hasLabels && majority.label !== '' && (
          <b className="majority-label" style={{ left: x, top: y }}>
            {majority.label}
          </b>
        )}
      </div>
    );
  });
}

export function hasRoomOnBands(layout: StageLayout): boolean {
  const places = [...layout.places.values()];
  const [width, height] = [labelEms.width * layout.em, labelEms.height * layout.em];
  const isFree = (from: Point, at: number) => {
    const label = {
      ...placeIn([from, places.at(at - 1) ?? from], layout, labelEms.outwards),
      width,
      height,
    };
    return places.every((place) => distanceToBox(place, label) > layout.reach);
  };
  return hasRoomForSentences(layout) && places.length <= 3 && places.every(isFree);
}

/** Names the majorities below the picture, where their bands have no room for that. */
export function MajorityKey({ slide }: Pick<BandsProps, 'slide'>): ReactNode {
  return slide.majorities.map((majority) => (
    <p key={`${majority.nodes} ${majority.term}`} className="majority-label" {...lookOf(majority)}>
      {majority.nodes.join(', ')}
      {majority.label && `: ${majority.label}`}
    </p>
  ));
}

function lookOf({ term, isImpossible }: Majority) {
  return term === null
    ? { 'data-supposed': isImpossible ? 'impossible' : 'possible' }
    : { 'data-term': termColour(term) };
}

/** Returns the middle of a band, moved `ems` away from the middle of the ring, which keeps two labels apart. */
function placeIn(corners: readonly Point[], { middle, em }: StageLayout, ems: number): Point {
  const mean = (axis: keyof Point) =>
    corners.reduce((sum, corner) => sum + corner[axis], 0) / corners.length;
  const centre = { x: mean('x'), y: mean('y') };
  return corners.length > 2 ? centre : towards(centre, middle, -ems * em);
}

function crossAt({ x, y }: Point, arm: number): string {
  return `M${x - arm} ${y - arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`;
}

/** Returns a path that runs around clockwise corners, at a distance of `radius`. */
function outlineAround(corners: readonly Point[], radius: number): string {
  // A single node gets a side that is too short to see.
  const all = corners.flatMap((one) =>
    corners.length > 1 ? one : [one, { ...one, x: one.x + 1 }],
  );
  const sides = all.map((from, at) =>
    shifted({ from, to: all[(at + 1) % all.length] ?? from }, -radius),
  );
  const end = sides.at(-1)?.to;
  const pieces = sides.map(
    ({ from, to }) => `A${radius} ${radius} 0 0 1 ${from.x} ${from.y}L${to.x} ${to.y}`,
  );
  return `M${end?.x} ${end?.y}${pieces.join('')}Z`;
}
