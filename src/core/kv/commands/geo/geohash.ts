/**
 * Places on earth as numbers of 52 bits, in which the bits of latitude and longitude take turns. So places
 * that are close together mostly have close numbers, and a sorted set can hold them as scores.
 */

import type { ByteString } from '../../../base/index.js';

export interface Place {
  /** In degrees. */
  readonly longitude: number;
  readonly latitude: number;
}

/** A cell of the grid that has 2^step columns and as many rows. */
export interface Cell {
  readonly step: number;
  readonly row: number;
  readonly column: number;
}

/** The bits for each coordinate. */
export const stepMax = 26;
export const longitudeMax = 180;
/** The poles themselves cannot be encoded. */
export const latitudeMax = 85.05112878;

const alphabet = '0123456789bcdefghjkmnpqrstuvwxyz';

/** Returns the cell that holds a place, in a grid that reaches up to a latitude. */
export function cellOf(
  { longitude, latitude }: Place,
  step: number,
  latitudeEnd = latitudeMax,
): Cell {
  const indexOf = (value: number, end: number) =>
    Math.floor(((value + end) / (end + end)) * 2 ** step);
  return { step, row: indexOf(latitude, latitudeEnd), column: indexOf(longitude, longitudeMax) };
}

/** Returns the range of the scores that a cell holds, without its end. */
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

/** What a score without any place counts as, such as infinity. ZADD may store it. */
const noPlace = 2 ** 63;

/** Returns the middle of the smallest cell that a score names. */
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

/** Returns the text by which others name a place, of 11 characters. */
export function geohashText(place: Place): ByteString {
  const [bits] = scoresIn(cellOf(place, stepMax, 90));
  let text = '';
  for (let shift = 2 * stepMax - 5; shift > 0; shift -= 5)
    text += alphabet[Math.floor(bits / 2 ** shift) % 32] ?? '';
  // The last character has too few bits, and is always the first of the alphabet.
  return `${text}0`;
}
