/**
 * A reproducible random dataset with every data type and its edge cases, and a function that describes a real Redis
 * server's data so that two servers can be compared.
 */

import type { Redis } from 'ioredis';
import { Prng } from '../../../src/core/base/index.ts';

type Word = string | number | Buffer;
type Call = [name: string, ...words: Word[]];

const databases = [0, 3, 15];
/** A Unix time in the year 2100, in milliseconds. */
const farMs = 4_102_444_800_123;
const scores = ['inf', '-inf', '0.1', '1e-310', '1.7976931348623157e308', '9007199254740993'];
const library = `#!lua name=shop
redis.register_function{function_name='stock', flags={'no-writes'}, callback=function(keys) return redis.call('get', keys[1]) end}`;

function times<T>(count: number, make: (at: number) => T): T[] {
  return Array.from({ length: count }, (_, at) => make(at));
}

function plainCalls(prng: Prng): Call[] {
  const bytes = (length: number) => Buffer.from(times(length, () => prng.below(256)));
  const some = () => bytes(prng.below(40));
  const score = () => `${prng.below(2 ** 30) / 7}e${prng.below(60) - 30}`;
  const small = times(300, (at): Call[] => {
    const key = Buffer.concat([Buffer.from(`${at}\r\n`), some()]);
    const calls: Call[] = [
      ['set', key, some()],
      ['rpush', key, some(), some()],
      ['sadd', key, some(), at],
      ['hset', key, some(), some(), '', ''],
      ['zadd', key, score(), some()],
    ];
    return [calls[at % 5] as Call, ...(at % 3 ? [] : [['pexpireat', key, farMs + at] as Call])];
  });
  return [
    ...small.flat(),
    ['set', '', ''],
    ['set', 'number', '-9223372036854775808'],
    ['set', 'long', Buffer.alloc(2 * 1024 ** 2, bytes(1001))],
    ['setbit', 'bitmap', 20_000_003, 1],
    ['rpush', 'list', ...times(1024, some)],
    ['rpush', 'wide', ...times(3, () => Buffer.alloc(700_000, bytes(11)))],
    ['sadd', 'set', ...times(1500, () => bytes(9))],
    ['sadd', 'integers', ...times(500, (at) => at - 250)],
    ['hset', 'hash', ...times(3000, () => bytes(9))],
    ['zadd', 'ranks', ...times(1500, () => [score(), bytes(9)]).flat()],
    ['zadd', 'ranks', ...scores.flatMap((each) => [each, each])],
    ['zadd', 'scores', ...scores.flatMap((each) => [each, each])],
    ['pexpireat', 'ranks', farMs],
    ['geoadd', 'places', 13.361389, 38.115556, 'Palermo'],
    ['pfadd', 'sparse', 'a', 'b', 'c'],
    ['pfadd', 'dense', ...times(5000, (at) => at)],
  ];
}

function streamCalls(): Call[] {
  const add = (key: string, count: number) =>
    times(count, (at): Call => ['xadd', key, `${at + 1}-${at % 3}`, 'f', at, 'f', '\0']);
  const deliver = (key: string, group: string, consumer: string, count: number): Call[] => [
    ['xreadgroup', 'group', group, consumer, 'count', count, 'streams', key, '>'],
  ];
  return [
    ...add('orders', 1300),
    ['xgroup', 'create', 'orders', 'leto', '0'],
    ['xgroup', 'create', 'orders', 'mail', '0'],
    ['xgroup', 'create', 'orders', 'late', '$'],
    ['xgroup', 'createconsumer', 'orders', 'late', 'idle'],
    ...deliver('orders', 'leto', 'a', 700),
    ...deliver('orders', 'leto', 'b', 600),
    ...deliver('orders', 'mail', 'a', 20),
    ['xack', 'orders', 'leto', '2-1', '800-1'],
    ['xclaim', 'orders', 'mail', 'c', 0, '9-2', 'retrycount', 7],
    ['xdel', 'orders', '10-0', '513-2', '1300-0'],
    ['xtrim', 'orders', 'minid', '5'],
    ['pexpireat', 'orders', farMs],
    ...add('trimmed', 3),
    ['xgroup', 'create', 'trimmed', 'g', '0'],
    ...deliver('trimmed', 'g', 'a', 2),
    ['xtrim', 'trimmed', 'maxlen', 0],
    ['xgroup', 'create', 'unused', 'g', '$', 'mkstream'],
    ['xgroup', 'destroy', 'unused', 'g'],
    ['xadd', 'full', '18446744073709551615-18446744073709551615', 'f', 'v'],
  ];
}

export async function fillWithDataset(redis: Redis, seed: number): Promise<void> {
  const prng = new Prng(seed);
  await redis.call('function', 'load', library);
  for (const database of databases.toReversed()) {
    await redis.select(database);
    const calls = database === 15 ? streamCalls() : plainCalls(prng);
    await Promise.all(calls.map(([name, ...words]) => redis.call(name, ...words)));
  }
}

/** The fields of XINFO that describe a stream's memory layout, or when a consumer was last seen. */
const ignoredFields = /^(radix-tree-.*|seen-time|active-time)$/;

/**
 * Moves the timestamps out of a reply and into `dates`, because they are compared with a tolerance.
 */
function withoutDates(reply: unknown, dates: number[]): unknown {
  if (Array.isArray(reply)) {
    const kept = reply.filter((_, at) => !ignoredFields.test(String(reply[at - 1])));
    return kept.map((item) => withoutDates(item, dates));
  }
  if (!/^\d{13}$/.test(String(reply))) return reply;
  dates.push(Number(reply));
  return 'a date';
}

/**
 * Describes all data in a server. DEBUG DIGEST covers keys, values and whether they expire; expiry
 * times, consumer groups and functions are read separately.
 */
export async function describeDataset(redis: Redis) {
  const dates: number[] = [];
  const content = [await redis.call('debug', 'digest'), await redis.call('function', 'list')];
  for (const database of databases.toReversed()) {
    await redis.select(database);
    for (const key of (await redis.keysBuffer('*')).sort(Buffer.compare)) {
      content.push(key.toString('latin1'), withoutDates(await redis.pexpiretime(key), dates));
      if ((await redis.type(key)) !== 'stream') continue;
      content.push(withoutDates(await redis.xinfo('STREAM', key, 'FULL', 'COUNT', 0), dates));
    }
  }
  return { content, dates };
}
