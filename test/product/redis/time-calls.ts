/** Generates commands whose replies or effects depend on the time. They need a Redis whose clock the test moves. */

import { fc } from '../../helpers/fast-check.ts';
import { call, integer, key, keyOf, maybe, member, some, word } from './calls.ts';
import { startDateMs } from './timed-machine.ts';

const rarely = fc.constantFrom('0', '-1', 'x');
const milliseconds = fc.constantFrom(100, 400, 1000, 1500, 2000, 62_000);
const seconds = fc.constantFrom(1, 2, 60, 100);

function timeOf(times: fc.Arbitrary<number>, start = 0): fc.Arbitrary<string> {
  const usual = times.map((time) => String(start + time));
  return fc.oneof({ weight: 9, arbitrary: usual }, { weight: 1, arbitrary: rarely });
}

const [ttl, pttl] = [timeOf(seconds), timeOf(milliseconds)];
const [date, pdate] = [timeOf(seconds, startDateMs / 1000), timeOf(milliseconds, startDateMs)];
const expiry = fc.oneof(
  fc.tuple(word('ex'), ttl),
  fc.tuple(word('px'), pttl),
  fc.tuple(word('exat'), date),
  fc.tuple(word('pxat'), pdate),
);
const any = fc.constantFrom('string1', 'string2', 'list1', 'hash1', 'set1', 'zset1');
const condition = maybe(word('nx', 'xx', 'gt', 'lt'));

export const expiryCalls = [
  call('set', key.string, integer, maybe(word('nx', 'xx', 'get')), expiry),
  call('set', key.string, integer, maybe(word('keepttl'))),
  call('setex', key.string, ttl, integer),
  call('psetex', key.string, pttl, integer),
  call('getex', key.string, fc.oneof(expiry, maybe(word('persist')))),
  call('expire', any, ttl, condition),
  call('pexpire', any, pttl, condition),
  call('expireat', any, date, condition),
  call('pexpireat', any, pdate, condition),
  ...['ttl', 'pttl', 'expiretime', 'pexpiretime', 'persist', 'type'].map((name) => call(name, any)),
  ...['incr', 'getdel', 'get'].map((name) => call(name, key.string)),
  ...['append', 'getset', 'setnx', 'rpush', 'sadd'].map((name) => call(name, any, integer)),
  ...['hset', 'zadd', 'setrange', 'setbit'].map((name) => call(name, any, integer, word('1'))),
  ...['rename', 'renamenx', 'copy', 'rpoplpush', 'sunionstore'].map((name) => call(name, any, any)),
  call('move', any, word('0', '1')),
  call('select', word('0', '1')),
  call('swapdb', word('0'), word('1')),
  call('exists', some(any)),
  call('del', some(any)),
  call('keys', word('*')),
  call('dbsize'),
  call('eval', fc.constant("return redis.call('time')[1]"), word('0')),
];

const stream = keyOf('stream');
const group = fc.constant('g1');
const consumer = fc.constantFrom('alice', 'bob');
const id = fc.nat(4).map((at) => `${at}-1`);
const idle = timeOf(fc.constantFrom(0, 7, 107, 500, 2000, 3_600_000));

export const idleCalls = [
  call('xadd', stream, id, member, member),
  call('xadd', stream, id, member, member),
  call('xadd', stream, fc.oneof(id, word('*')), member, member),
  call('xgroup', word('create'), stream, group, word('0'), word('mkstream')),
  call('xgroup', word('create'), stream, group, word('0'), word('mkstream')),
  call('xgroup', word('createconsumer', 'delconsumer'), stream, group, consumer),
  call('xgroup', word('setid'), stream, group, id),
  ...['>', '>', '0'].map((from) =>
    call(
      'xreadgroup',
      word('group'),
      group,
      consumer,
      maybe(word('noack')),
      word('streams'),
      stream,
      word(from),
    ),
  ),
  call('xack', stream, group, id),
  call('xdel', stream, id),
  call('xpending', stream, group, maybe(word('idle'), idle), word('-'), word('+'), word('9')),
  call(
    'xclaim',
    ...[stream, group, consumer, idle, some(id)],
    fc.oneof(maybe(word('idle'), idle), maybe(word('time'), fc.oneof(pdate, word('5')))),
    fc.subarray(['justid', 'force']),
  ),
  call('xautoclaim', stream, group, consumer, idle, word('0'), maybe(word('justid'))),
  call('xinfo', word('consumers'), stream, group),
  call('xinfo', word('stream'), stream, maybe(word('full'))),
  call('copy', stream, stream, word('replace')),
];
