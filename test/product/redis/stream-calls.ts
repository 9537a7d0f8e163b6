/** Generates stream commands for the differential test. Those whose replies contain a time are in time-calls.ts. */

import { fc } from '../../helpers/fast-check.ts';
import { call, integer, keyOf, maybe, member, smallInteger, some, word } from './calls.ts';

const key = keyOf('stream');
const id = fc.oneof(
  { weight: 9, arbitrary: fc.tuple(fc.nat(5), fc.nat(2)).map((parts) => parts.join('-')) },
  { weight: 2, arbitrary: fc.nat(6).map(String) },
  { weight: 1, arbitrary: fc.constantFrom('x', '', '1-', '-1', '18446744073709551615') },
);
const newId = fc.oneof(
  id,
  fc.nat(5).map((ms) => `${ms}-*`),
);
const start = fc.oneof(
  fc.constantFrom('-', '+'),
  id,
  id.map((each) => `(${each}`),
);
const fields = fc.array(fc.tuple(member, member), { minLength: 1, maxLength: 2 });
const count = maybe(word('count'), integer);
const trimming = maybe(
  word('maxlen', 'minid'),
  fc.constantFrom('=', '~', '1'),
  fc.constantFrom('0', '1', '2', '3', 'x'),
);
const group = fc.constantFrom('g1', 'g2');
const consumer = fc.constantFrom('alice', 'bob');
const idle = fc.constantFrom('0', '-1', '100000', 'x');

export const streamCalls = [
  ...[1, 2, 3].map(() =>
    call(
      'xadd',
      key,
      newId,
      fields.map((drawn) => drawn.flat()),
    ),
  ),
  call('xadd', key, trimming, maybe(word('nomkstream')), newId, some(member, 4)),
  call('xlen', key),
  call('xrange', key, start, start, count),
  call('xrevrange', key, start, start, count),
  call('xdel', key, some(id)),
  call('xtrim', key, trimming, maybe(word('limit'), integer)),
  call(
    'xsetid',
    key,
    id,
    maybe(word('entriesadded'), smallInteger),
    maybe(word('maxdeletedid'), id),
  ),
  call('xread', count, word('streams'), key, id),
  call('xread', count, word('streams'), key, key, id, fc.oneof(id, fc.constantFrom('$', '>'))),
  call('xinfo', word('groups'), key),
  call('type', key),
  call('copy', key, key, word('replace')),
];

const read = [
  word('group'),
  group,
  consumer,
  count,
  maybe(word('noack')),
  word('streams'),
] as const;

export const streamGroupCalls = [
  ...[1, 2, 3].map(() => call('xadd', key, newId, member, member)),
  call(
    'xgroup',
    word('create'),
    key,
    group,
    fc.oneof(id, fc.constantFrom('$', '0')),
    maybe(word('mkstream')),
  ),
  call('xgroup', word('create'), key, group, fc.constant('0'), word('mkstream')),
  call('xgroup', word('create'), key, group, fc.constant('0'), word('mkstream')),
  call('xgroup', word('setid'), key, group, id, maybe(word('entriesread'), smallInteger)),
  call('xgroup', word('destroy'), key, group),
  call('xgroup', word('createconsumer', 'delconsumer', 'other'), key, group, consumer),
  call('xreadgroup', ...read, key, fc.constant('>')),
  call('xreadgroup', ...read, key, fc.constant('>')),
  call('xreadgroup', ...read, key, key, fc.constant('>'), fc.oneof(id, fc.constantFrom('$', '0'))),
  call('xreadgroup', ...read, key, fc.constant('0')),
  call('xack', key, group, some(id)),
  call('xpending', key, group),
  call('xclaim', key, group, consumer, idle, some(id), maybe(word('justid')), maybe(word('force'))),
  call(
    'xclaim',
    key,
    group,
    consumer,
    idle,
    id,
    maybe(word('retrycount'), smallInteger),
    maybe(word('x')),
  ),
  call('xautoclaim', key, group, consumer, idle, start, count, maybe(word('justid'))),
  call('xdel', key, some(id)),
  call('xtrim', key, word('maxlen'), fc.constantFrom('1', '2')),
  call('xinfo', word('groups'), key),
];
