/** Generates commands on values so large that Redis or the state machine stores them in another form. */

import { fc } from '../../helpers/fast-check.ts';
import { call, float, key, maybe, member, some, wholeScan, word } from './calls.ts';

/** Numbers around the sizes at which a form changes, and between them. */
const count = fc.oneof(fc.constantFrom(127, 128, 129), fc.integer({ min: 1, max: 200 }));
const index = fc.integer({ min: -300, max: 300 }).map(String);
const members = fc
  .tuple(fc.constantFrom('', 'm'), fc.nat(100), count)
  .map(([prefix, first, length]) => Array.from({ length }, (_, at) => `${prefix}${first + at}`));
const one = fc.oneof(
  member,
  index,
  index.map((digits) => `m${digits}`),
);
const scored = members.map((all) => all.flatMap((each, at) => [String((at % 50) / 10), each]));

export const largeCollectionCalls = [
  ...['sadd', 'srem'].map((name) => call(name, key.set, members)),
  ...['sinter', 'sdiff'].map((name) => call(name, key.set, key.set)),
  ...['sunionstore', 'sinterstore', 'sdiffstore'].map((name) => call(name, key.set, some(key.set))),
  call('smove', key.set, key.set, one),
  call('sscan', key.set, ...wholeScan),
  call('hset', key.hash, scored),
  call('hincrbyfloat', key.hash, word('0.1', '4.9'), float),
  call('zadd', key.zset, scored),
  call('zadd', key.zset, float, one),
  call('zrem', key.zset, members),
  call('zrank', key.zset, one),
  call('zscan', key.zset, ...wholeScan),
  call('zremrangebyrank', key.zset, index, index),
  call('zrangestore', key.zset, key.zset, index, index),
  call('zrangebyscore', key.zset, float, float, word('limit'), index, index),
  ...['zunionstore', 'zinterstore'].map((name) =>
    call(
      name,
      key.zset,
      word('2'),
      key.zset,
      fc.oneof(key.zset, key.set),
      word('weights'),
      float,
      float,
    ),
  ),
  call('zdiffstore', key.zset, word('2'), key.zset, key.zset),
  ...['lpush', 'rpush'].map((name) => call(name, key.list, members)),
  ...['lrange', 'ltrim'].map((name) => call(name, key.list, index, index)),
  ...['lset', 'lrem'].map((name) => call(name, key.list, index, one)),
  call('linsert', key.list, word('before', 'after'), one, one),
  // In Redis, SORT changes a sorted set's encoding, and with it the digits of ZSCAN.
  call(
    'sort',
    fc.oneof(key.list, key.set).filter((name) => name !== 'zset1'),
    maybe(word('alpha')),
    word('limit'),
    index,
    index,
  ),
];

const position = fc
  .tuple(fc.constantFrom(0, 1024, 4096, 16_384, 65_536), fc.integer({ min: -2, max: 2 }))
  .map(([base, step]) => base + step);
const byte = position.map(String);
const anyByte = fc.oneof(
  byte,
  position.map((at) => String(-at)),
);
const bit = position.map((at) => String(8 * at - 3));
const text = fc
  .tuple(fc.constantFrom('a', '\0', '\xff', 'xyz'), fc.constantFrom(0, 1, 7, 1025, 5000))
  .map(([part, times]) => part.repeat(times));
const unit = maybe(word('bit', 'byte'));

export const longStringCalls = [
  ...['set', 'append', 'append'].map((name) => call(name, key.string, text)),
  call('setrange', key.string, byte, text),
  call('setbit', key.string, bit, word('0', '1')),
  call('bitfield', key.string, word('incrby', 'set'), word('i64', 'u13'), bit, index),
  call('bitop', word('and', 'or', 'xor', 'not'), key.string, some(key.string, 2)),
  call('getrange', key.string, anyByte, anyByte),
  call('getbit', key.string, bit),
  call('bitcount', key.string, maybe(anyByte, anyByte), unit),
  call('bitpos', key.string, word('0', '1'), maybe(anyByte), maybe(anyByte), unit),
  call('copy', key.string, key.string, word('replace')),
  ...['strlen', 'incr', 'getdel'].map((name) => call(name, key.string)),
];
