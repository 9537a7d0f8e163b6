/** Finds the members of a sorted set that lie in a circle or a box on earth. */

import type { Scored, SortedSet } from '../../values/sorted-set.ts';
import { bordersOf, type Cell, cellOf, type Place, placeOf, scoresIn, stepMax } from './geohash.ts';
import { arcsine, cosine, sine } from './trigonometry.ts';

const earthRadiusM = 6_372_797.560856;
/** Half the width of the Mercator world map in metres, which Redis uses to pick a search's geohash cell size. */
const mapHalfM = 20_037_726.37;

/** An area around a place; lengths are in metres. */
export interface Area {
  readonly center: Place;
  readonly shape:
    | { readonly type: 'circle'; readonly radiusM: number }
    | { readonly type: 'box'; readonly widthM: number; readonly heightM: number };
}

export interface Found extends Scored {
  readonly place: Place;
  readonly distanceM: number;
}

const radiansOf = (degrees: number) => degrees * (Math.PI / 180);
const degreesOf = (radians: number) => radians / (Math.PI / 180);

export function distanceM(a: Place, b: Place): number {
  const [latitudeA, latitudeB] = [radiansOf(a.latitude), radiansOf(b.latitude)];
  const v = sine((radiansOf(b.longitude) - radiansOf(a.longitude)) / 2);
  if (v === 0) return earthRadiusM * Math.abs(latitudeB - latitudeA);
  const u = sine((latitudeB - latitudeA) / 2);
  const square = u * u + cosine(latitudeA) * cosine(latitudeB) * v * v;
  // For nearly antipodal points, rounding can push the root above 1, where the arcsine is NaN.
  return 2 * earthRadiusM * arcsine(Math.min(1, Math.sqrt(square)));
}

/** Returns the distance in metres from the area's center to `place`, or null if `place` is outside the area. */
function distanceWithin({ center, shape }: Area, place: Place): number | null {
  if (shape.type === 'box') {
    const vertically =
      earthRadiusM * Math.abs(radiansOf(center.latitude) - radiansOf(place.latitude));
    if (vertically > shape.heightM / 2) return null;
    const beside = { longitude: center.longitude, latitude: place.latitude };
    if (distanceM(place, beside) > shape.widthM / 2) return null;
    return distanceM(center, place);
  }
  const distance = distanceM(center, place);
  return distance > shape.radiusM ? null : distance;
}

/** Returns the bounding box of the area, in degrees. */
function boundsOf({ center: { longitude, latitude }, shape }: Area) {
  const [halfWidthM, halfHeightM] =
    shape.type === 'circle'
      ? [shape.radiusM, shape.radiusM]
      : [shape.widthM / 2, shape.heightM / 2];
  const height = degreesOf(halfHeightM / earthRadiusM);
  // Compute the box's width at the edge nearest the pole, where a distance spans the most degrees of longitude.
  const widest = latitude < 0 ? latitude - height : latitude + height;
  const width = degreesOf(halfWidthM / earthRadiusM / cosine(radiansOf(widest)));
  return {
    west: longitude - width,
    east: longitude + width,
    south: latitude - height,
    north: latitude + height,
  };
}

/** Estimates the highest geohash precision (Redis's "step") at which 3 x 3 cells still cover the search area. */
function stepFor({ center: { latitude }, shape }: Area): number {
  let radiusM =
    shape.type === 'circle'
      ? shape.radiusM
      : Math.sqrt(
          (shape.widthM / 2) * (shape.widthM / 2) + (shape.heightM / 2) * (shape.heightM / 2),
        );
  if (radiusM === 0) return stepMax;
  let step = 1;
  for (; radiusM < mapHalfM; radiusM *= 2) step += 1;
  const nearPole = Math.abs(latitude) > 80 ? 2 : Math.abs(latitude) > 66 ? 1 : 0;
  return Math.min(stepMax, Math.max(1, step - 2 - nearPole));
}

/** The [row, column] offsets of the geohash cell at a search's center and of its eight neighbours, in search order. */
const directions = [
  [0, 0],
  [1, 0],
  [-1, 0],
  [0, 1],
  [0, -1],
  [1, 1],
  [1, -1],
  [-1, 1],
  [-1, -1],
] as const;

function neighbour(cell: Cell, up: number, right: number): Cell {
  const { step, row, column } = cell;
  if (up === 0 && right === 0) return cell;
  const move = (index: number, by: number) => (index + by + 2 ** step) % 2 ** step;
  return { step, row: move(row, up), column: move(column, right) };
}

/** Returns the geohash cells to search: the one at the area's center, and each neighbour that the area may overlap. */
function cellsOf(area: Area): Cell[] {
  const bounds = boundsOf(area);
  const step = stepFor(area);
  let middle = cellOf(area.center, step);
  const isCovered =
    bordersOf(neighbour(middle, 1, 0)).north >= bounds.north &&
    bordersOf(neighbour(middle, -1, 0)).south <= bounds.south &&
    bordersOf(neighbour(middle, 0, 1)).east >= bounds.east &&
    bordersOf(neighbour(middle, 0, -1)).west <= bounds.west;
  if (step > 1 && !isCovered) middle = cellOf(area.center, step - 1);
  const { west, east, south, north } = bordersOf(middle);
  const isTouched = ([up, right]: (typeof directions)[number]) =>
    !(up < 0 && south < bounds.south) &&
    !(up > 0 && north > bounds.north) &&
    !(right < 0 && west < bounds.west) &&
    !(right > 0 && east > bounds.east);
  return directions
    .filter((direction) => middle.step < 2 || isTouched(direction))
    .map(([up, right]) => neighbour(middle, up, right));
}

/** For each geohash cell that covers the area, yields the range of sorted set ranks of the members in that cell. */
function* ranksNear(set: SortedSet, area: Area): Generator<readonly [from: number, to: number]> {
  let before: Cell | null = null;
  for (const [number, cell] of cellsOf(area).entries()) {
    // For a very large area the grid wraps around, so two neighbours may be the same cell.
    const isSame = before && before.row === cell.row && before.column === cell.column;
    if (isSame) continue;
    if (number > 0) before = cell;
    const [from, to] = scoresIn(cell).map((score) => set.countBefore(({ value }) => value < score));
    yield [from as number, to as number];
  }
}

/** Returns how many members `findIn` will compare with the area. */
export function countNear(set: SortedSet, area: Area): number {
  let count = 0;
  for (const [from, to] of ranksNear(set, area)) count += to - from;
  return count;
}

/**
 * Returns the members located in the area. Stops after `countMax` matches, which need not be the closest, or after it
 * has compared `comparedMax` members with the area.
 */
export function findIn(
  set: SortedSet,
  area: Area,
  countMax = Number.POSITIVE_INFINITY,
  comparedMax = Number.POSITIVE_INFINITY,
): Found[] {
  const found: Found[] = [];
  let compared = 0;
  for (const [from, to] of ranksNear(set, area)) {
    for (const part of set.parts(from, to))
      for (const { key, value, hash } of part) {
        if (found.length >= countMax || compared >= comparedMax) return found;
        compared += 1;
        const place = placeOf(value);
        const distance = distanceWithin(area, place);
        if (distance !== null) found.push({ key, value, hash, place, distanceM: distance });
      }
  }
  return found;
}
