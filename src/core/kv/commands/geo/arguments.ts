/** Parses and formats the coordinates, distances and units of the GEO commands. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  doubleReply,
  type Reply,
} from '../../../base/index.ts';
import { formatFixed } from '../../../lua/index.ts';
import { parseDouble } from '../../numbers/doubles.ts';
import { formatLongDouble, longDoubleOf } from '../../numbers/long-doubles.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import { latitudeMax, longitudeMax, type Place } from './geohash.ts';

const metersPerUnit: Readonly<Record<string, number>> = { m: 1, km: 1000, ft: 0.3048, mi: 1609.34 };

export function readPlace(rules: RuleSet, longitudeText = '', latitudeText = ''): Place {
  const [longitude, latitude] = [longitudeText, latitudeText].map(
    (text) => parseDouble(text, rules) ?? refuseCommand('ERR value is not a valid float'),
  ) as [number, number];
  if (Math.abs(longitude) > longitudeMax || Math.abs(latitude) > latitudeMax) {
    const show = (degrees: number) =>
      rules.repliesAs72 ? formatFixed(degrees, 6) : degrees.toFixed(6);
    refuseCommand(`ERR invalid longitude,latitude pair ${show(longitude)},${show(latitude)}`);
  }
  return { longitude, latitude };
}

/** Parses a unit of distance, and returns its length in metres. */
export function readUnit(text = ''): number {
  const unit = text.toLowerCase();
  const meters = Object.hasOwn(metersPerUnit, unit) ? metersPerUnit[unit] : undefined;
  return meters ?? refuseCommand('ERR unsupported unit provided. please use M, KM, FT, MI');
}

/** Parses a radius, width or height. `what` names it in the error for a non-numeric argument. */
export function readLength(text: ByteString, what: string, rules: RuleSet): number {
  return parseDouble(text, rules) ?? refuseCommand(`ERR need numeric ${what}`);
}

/** Formats a distance with four decimals, rounding half to even. */
export function distanceReply(distance: number): Reply {
  const scaled = distance * 10_000;
  const floor = Math.floor(scaled);
  const isUp = scaled - floor > 0.5 || (scaled - floor === 0.5 && floor % 2 === 1);
  const digits = String(isUp ? floor + 1 : floor).padStart(5, '0');
  return bulkReply(`${digits.slice(0, -4)}.${digits.slice(-4)}`);
}

export function placeReply({ longitude, latitude }: Place): Reply {
  return arrayReply(
    [longitude, latitude].map((degrees) => doubleReply(formatLongDouble(longDoubleOf(degrees)))),
  );
}
