/** Generates bitmap commands for the differential test. High offsets create long strings. */

import { fc } from '../../helpers/fast-check.ts';
import { call, integer, key, maybe, member, some, word } from './calls.ts';

const bit = fc.constantFrom('0', '1', '1', '2', 'x');
const offset = fc.oneof(
  { weight: 9, arbitrary: fc.nat(40).map(String) },
  { weight: 2, arbitrary: fc.constantFrom('200000', '200007', '-1', 'x', '4294967296000') },
);
const type = fc.constantFrom('u1', 'u4', 'i5', 'u8', 'i8', 'i16', 'u63', 'i64', 'u64', 'i0', 'x8');
const place = fc.oneof(
  offset,
  fc.nat(9).map((field) => `#${field}`),
);
const value = fc.oneof(integer, fc.constantFrom('100', '255', '-129', '9223372036854775807'));
const step = fc.oneof(
  fc.tuple(word('get'), type, place),
  fc.tuple(word('set'), type, place, value),
  fc.tuple(word('incrby'), type, place, value),
  fc.tuple(word('overflow'), word('wrap', 'sat', 'fail', 'other')),
);
const steps = fc.array(step, { minLength: 1, maxLength: 3 }).map((drawn) => drawn.flat());
const unit = maybe(word('bit', 'byte', 'other'));

export const bitmapCalls = [
  call('setbit', key.string, offset, bit),
  call('setbit', key.string, offset, bit),
  call('getbit', key.string, offset),
  call('set', key.string, member),
  call('bitcount', key.string, maybe(integer, integer), unit),
  call('bitpos', key.string, bit, maybe(integer), maybe(integer), unit),
  call('bitop', word('and', 'or', 'xor', 'not', 'nor'), key.string, some(key.string, 3)),
  call('bitfield', key.string, steps),
  call('bitfield', key.string, steps),
  call('bitfield_ro', key.string, steps),
  call('get', key.string),
  call('strlen', key.string),
  call('append', key.string, member),
  call('copy', key.string, key.string, word('replace')),
  call('mget', key.string, key.string),
  call('type', key.string),
];
