/**
 * Geohashes: 52-bit numbers that interleave the bits of latitude and longitude. Nearby places mostly have close
 * numbers, and a sorted set can hold them as scores.
 */

import type { ByteString } from '../../../base/index.ts';

export interface Place {
  /** Longitude and latitude are in degrees. */
  readonly longitude: number;
  readonly latitude: number;
}

/** A cell of the grid that has 2^step columns and as many rows. */
export interface Cell {
  readonly step: number;
  readonly row: number;
  readonly column: number;
}

/** The number of bits per coordinate. */
export const stepMax = 26;
export const longitudeMax = 180;
/** The highest latitude that Redis accepts, in degrees: the edge of the Web Mercator map. */
export const latitudeMax = 85.05112878;

const alphabet = '0123456789bcdefghjkmnpqrstuvwxyz';

/** Returns the cell that contains a place, in a grid that spans the latitudes -latitudeEnd to latitudeEnd. */
export function cellOf(
  { longitude, latitude }: Place,
  step: number,
  latitudeEnd = latitudeMax,
): Cell {
  const indexOf = (value: number, end: number) =>
    Math.floor(((value + end) / (end + end)) * 2 ** step);
  return { step, row: indexOf(latitude, latitudeEnd), column: indexOf(longitude, longitudeMax) };
}

/** Returns the range of scores [from, to) that lie in a cell. */
export function scoresIn({ step, row, column }: Cell): readonly [from: number, to: number] {
  let bits = 0;
  for (let bit = step; bit >= 0; bit -= 1)
    bits = bits * 4 + ((column >>> bit) & 1) * 2 + ((row >>> bit) & 1);
  const size = 4 ** (stepMax - step);
  return [bits * size, (bits + 1) * size];
}

/** Returns the borders of a cell in degrees. */
export function bordersOf({ step, row, column }: Cell) {
  const at = (index: number, end: number) => -end + (index / 2 ** step) * (end + end);
  return {
    west: at(column, longitudeMax),
    east: at(column + 1, longitudeMax),
    south: at(row, latitudeMax),
    north: at(row + 1, latitudeMax),
  };
}

/** The geohash used for a sorted set score that is out of range, such as an infinity stored by ZADD. */
const noPlace = 2 ** 63;

/** Decodes a score to the coordinates of the center of its cell. */
export function placeOf(score: number): Place {
  const bits = score >= 0 && score < 2 ** 64 ? Math.floor(score) : noPlace;
  let [row, column] = [0, 0];
  for (let [rest, bit] = [bits, 1]; rest > 0; bit *= 2) {
    row += (rest % 2) * bit;
    column += (Math.floor(rest / 2) % 2) * bit;
    rest = Math.floor(rest / 4);
  }
  const { west, east, south, north } = bordersOf({ step: stepMax, row, column });
  const within = (value: number, end: number) => Math.min(end, Math.max(-end, value));
  return {
    longitude: within((west + east) / 2, longitudeMax),
    latitude: within((south + north) / 2, latitudeMax),
  };
}

/** Returns the standard 11-character geohash string of a place. */
export function geohashText(place: Place): ByteString {
  const [bits] = scoresIn(cellOf(place, stepMax, 90));
  let text = '';
  for (let shift = 2 * stepMax - 5; shift > 0; shift -= 5)
    text += alphabet[Math.floor(bits / 2 ** shift) % 32] ?? '';
  // 52 bits are too few to fill the 11th character, so it is always '0'.
  return `${text}0`;
}
