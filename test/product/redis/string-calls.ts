/** Generates string and generic key commands for the differential test. */

import { fc } from '../../helpers/fast-check.ts';
import { call, float, integer, key, maybe, member, some, wholeScan, word } from './calls.ts';

const text = fc.oneof(member, integer, float, fc.constantFrom('hello world', 'x'.repeat(50)));
const lifetime = fc.constantFrom('100', '5000', '0', '-1', 'x', '9223372036854775807');
const ex = maybe(word('ex'), lifetime);

export const stringCalls = [
  call('set', key.string, text),
  call('set', key.string, text),
  call('set', key.string, text, maybe(word('nx', 'xx', 'get', 'keepttl', 'other')), ex),
  call('get', key.string),
  call('mget', some(key.string), key.hash),
  call('mset', key.string, text, maybe(key.string, text), maybe(key.string)),
  call('msetnx', key.string, text, maybe(key.string, text)),
  call('setnx', key.string, text),
  call('setex', key.string, lifetime, text),
  call('getset', key.string, text),
  call('getdel', key.string),
  call('getex', key.string, maybe(word('persist')), ex),
  call('append', key.string, text),
  call('strlen', key.string),
  call('getrange', key.string, integer, integer),
  call('setrange', key.string, integer, text),
  call('incr', key.string),
  call('decr', key.string),
  call('incrby', key.string, integer),
  call('decrby', key.string, integer),
  call('incrbyfloat', key.string, float),
  call('lcs', key.string, key.string, maybe(word('len')), maybe(word('idx'))),
];

/** Expiry times far in the past or future, on which both servers agree regardless of the clock. */
const date = fc.constantFrom(
  '4000000000',
  '4000000001',
  '1',
  '0',
  '-1',
  'x',
  '9223372036854775807',
);
const at = fc.constantFrom('4000000000500', '4000000000499', '4000000001000', '1', '0', '-1', '');
const condition = maybe(word('nx', 'xx', 'gt', 'lt', 'other'));

export const dateCalls = [
  call('set', key.string, text),
  call('set', key.string, text, maybe(word('nx', 'xx', 'get', 'keepttl')), word('exat'), date),
  call('set', key.string, text, word('pxat'), at, maybe(word('exat'), date)),
  call('getex', key.string, word('exat', 'persist'), maybe(date)),
  call('getex', key.string, word('pxat'), at, maybe(word('persist'))),
  call('expireat', key.string, date, condition, condition),
  call('pexpireat', key.string, at, condition, condition),
  call('expiretime', key.string),
  call('pexpiretime', key.string),
  call('get', key.string),
  call('exists', key.string),
];

const any = fc.constantFrom('hash1', 'list1', 'set1', 'zset1', 'string1', 'string2', 'weight:a');
const flag = maybe(word('nx', 'xx', 'gt', 'lt'));
const sortingPattern = fc.constantFrom('weight:*', 'hash*->a', '*');
const pattern = fc.oneof(sortingPattern, fc.constantFrom('#', 'hash1->a', 'nothing'));

const database = fc.constantFrom('0', '1', '2', '15', '16', '-1', 'x', '', '4294967296');

export const databaseCalls = [
  call('select', fc.constantFrom('0', '1', '2')),
  call('select', database),
  call('set', any, text),
  call('rpush', any, some(member)),
  call('get', any),
  call('lrange', any, fc.constant('0'), fc.constant('-1')),
  call('move', any, database),
  call('move', any, fc.constantFrom('0', '1', '2')),
  call('copy', any, any, word('db'), database, maybe(word('replace'))),
  call('swapdb', fc.constantFrom('0', '1', '2'), fc.constantFrom('0', '1', '2')),
  call('swapdb', database, database),
  call('exists', some(any)),
  call('dbsize'),
  call('flushdb'),
  call('flushall', maybe(word('sync', 'other'))),
];

export const keyCalls = [
  call('hset', any, member, member),
  call('rpush', any, some(member)),
  call('rpush', any, some(integer)),
  call('sadd', any, some(member)),
  call('zadd', any, integer, member),
  call('set', any, text),
  call('type', any),
  call('exists', some(any)),
  call('touch', some(any)),
  call('del', some(any)),
  call('rename', any, any),
  call('renamenx', any, any),
  call('copy', any, any, maybe(word('replace'))),
  call('expire', any, lifetime, flag, flag),
  call('ttl', any),
  call('persist', any),
  call('dbsize'),
  call('keys', fc.constantFrom('*', '*1', 'h?sh[1-2]', '\\*', 'l*t*')),
  call('scan', ...wholeScan, maybe(word('type'), word('set', 'list', 'string', 'other'))),
  // Redis's encodings and reference counts depend on earlier commands, such as SORT and COPY.
  call('object', word('encoding', 'nothing'), word('none')),
  call(
    'sort',
    any,
    // BY and ALPHA are generated in only some combinations, because Redis leaves the order of a set unspecified after
    // BY without a `*`, and for equal weights with ALPHA.
    fc.oneof(maybe(word('by'), sortingPattern), maybe(word('alpha'))),
    maybe(word('limit'), integer, integer),
    maybe(word('get'), pattern),
    maybe(word('get'), pattern),
    maybe(word('asc', 'desc')),
    maybe(word('store'), any),
  ),
  call('sort', any, word('by'), sortingPattern, word('alpha')),
  call('sort_ro', any, maybe(word('alpha', 'store'))),
  call('lrange', any, fc.constant('0'), fc.constant('-1')),
  call('zrange', any, fc.constant('0'), fc.constant('-1'), fc.constant('withscores')),
];
