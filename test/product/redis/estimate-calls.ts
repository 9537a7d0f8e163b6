/** Generates HyperLogLog and geospatial commands for the differential test. */

import { fc } from '../../helpers/fast-check.ts';
import { call, key, maybe, member, some, word } from './calls.ts';

const many = fc
  .tuple(fc.nat(100_000), fc.integer({ min: 1, max: 3000 }))
  .map(([first, count]) => Array.from({ length: count }, (_, at) => `element ${first + at}`));

export const hyperLogLogCalls = [
  call('pfadd', key.string, some(member)),
  call('pfadd', key.string, many),
  call('pfadd', key.string),
  call('pfcount', some(key.string)),
  call('pfcount', some(key.string)),
  call('pfmerge', key.string, some(key.string)),
  call('copy', key.string, key.string, word('replace')),
  call('type', key.string),
];

const digitsOf = (degrees: number) => degrees.toFixed(6);

const longitude = fc.oneof(
  fc.double({ min: -180, max: 180, noNaN: true }).map(digitsOf),
  fc.constantFrom('13.361389', '15.087269', '180', '-180', '0', '181', 'x'),
);
/** Keeps away from the poles, where Redis misses places in a wide search. */
const latitude = fc.oneof(
  fc.double({ min: -75, max: 75, noNaN: true }).map(digitsOf),
  fc.constantFrom('38.115556', '37.502669', '0', '86', 'x'),
);
const unit = word('m', 'km', 'mi', 'ft', 'cm');
const length = fc.constantFrom('0', '100', '1000', '5000', '20000', '200000', '-1', 'x');
const order = maybe(word('asc', 'desc'));
const count = maybe(word('count'), fc.constantFrom('1', '2', '0'));
const shown = fc.subarray(['withdist', 'withhash', 'withcoord']);
const place = fc.tuple(longitude, latitude);
const placed = fc.array(fc.tuple(longitude, latitude, member), { minLength: 1, maxLength: 4 });
const center = fc.oneof(
  fc.tuple(word('fromlonlat'), longitude, latitude),
  fc.tuple(word('frommember'), member),
);
const shape = fc.oneof(
  fc.tuple(word('byradius'), length, unit),
  fc.tuple(word('bybox'), length, length, unit),
);
const options = [order, count, maybe(word('any')), shown] as const;

export const geoCalls = [
  ...[1, 2, 3].map(() =>
    call(
      'geoadd',
      key.zset,
      maybe(word('nx', 'xx', 'ch')),
      placed.map((drawn) => drawn.flat()),
    ),
  ),
  call('geopos', key.zset, some(member)),
  call('geohash', key.zset, some(member)),
  call('geodist', key.zset, member, member, maybe(unit)),
  call('geosearch', key.zset, center, shape, ...options),
  call('geosearch', key.zset, shape, center, ...options),
  call('geosearchstore', key.zset, key.zset, center, shape, order),
  call('georadius', key.zset, place, length, unit, ...options),
  call('georadius', key.zset, place, length, unit, word('store'), key.zset),
  call('georadius_ro', key.zset, place, length, unit, ...options),
  call('georadiusbymember', key.zset, member, length, unit, ...options),
  call('georadiusbymember_ro', key.zset, member, length, unit, maybe(word('store'), key.zset)),
  call('zrange', key.zset, fc.constant('0'), fc.constant('-1'), word('withscores')),
];
